// Prints California's counties as SVG: a path each, with its name and the point for a label. Run it through draw-counties.sh.
const { readFileSync } = require('node:fs');
const { feature } = require('topojson-client');
const { presimplify, simplify } = require('topojson-simplify');
const { version } = require('us-atlas/package.json');
const atlas = require('us-atlas/counties-10m.json');

const california = '06';
const unitsPerDegree = 100;
const margin = 16;
// Square degrees. A bend that is smaller would be less than a pixel or two on a page.
const smallestBend = 0.0012;
// Square units. Leaves out the Farallones, and keeps the Channel Islands.
const smallestIsland = 30;

// A sinusoidal projection about the middle of the state, which keeps areas true.
const project = ([east, north]) => [(east + 119.5) * Math.cos(north * Math.PI / 180) * unitsPerDegree, -north * unitsPerDegree];

const edges = ring => ring.map((point, i) => [point, ring[(i + 1) % ring.length]]);
const cross = ([[x1, y1], [x2, y2]]) => x1 * y2 - x2 * y1;
const sum = numbers => numbers.reduce((total, number) => total + number, 0);
const area = ring => sum(edges(ring).map(cross)) / 2;
const center = ring => [0, 1].map(axis => sum(edges(ring).map(edge => (edge[0][axis] + edge[1][axis]) * cross(edge))) / (6 * area(ring)));

// Simplified as a topology, so that neighbors keep the same border.
const topology = simplify(presimplify(atlas), smallestBend);
const counties = feature(topology, topology.objects.counties).features
  .filter(county => county.id.startsWith(california))
  .map(({ properties, geometry }) => ({
    name: properties.name,
    rings: (geometry.type === 'Polygon' ? [geometry.coordinates] : geometry.coordinates)
      .map(([outline]) => outline.slice(1).map(project))
      .filter(ring => Math.abs(area(ring)) >= smallestIsland)
      .sort((one, other) => Math.abs(area(other)) - Math.abs(area(one))),
  }))
  .sort((one, other) => one.name.localeCompare(other.name, 'en'));

const points = counties.flatMap(county => county.rings.flat());
const [least, most] = [Math.min, Math.max].map(pick => [0, 1].map(axis => pick(...points.map(point => point[axis]))));
const place = point => point.map((value, axis) => Math.round(value - least[axis] + margin));

function path(ring) {
  const placed = ring.map(place);
  const steps = edges(placed).slice(0, -1).map(([from, to]) => [to[0] - from[0], to[1] - from[1]]).filter(([x, y]) => x || y);
  return `M${placed[0].join(' ')}l${steps.flat().join(' ').replaceAll(' -', '-')}z`;
}

const license = readFileSync(require.resolve('us-atlas/LICENSE'), 'utf8').trim();
console.log(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${place(most).map(value => value + margin).join(' ')}">
<!--
Made by Groups/Maps/draw-counties.sh. Outlines: U.S. Census Bureau, cartographic boundary files, 2017 edition,
from the npm package us-atlas ${version}, under this license:

${license}
-->`);
for (const { name, rings } of counties) {
  const [x, y] = place(center(rings[0]));
  console.log(`<path data-name="${name}" data-x="${x}" data-y="${y}" d="${rings.map(path).join('')}"/>`);
}
console.log('</svg>');
