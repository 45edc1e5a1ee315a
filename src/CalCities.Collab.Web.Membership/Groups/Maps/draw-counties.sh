#!/usr/bin/env bash
# Draws wwwroot/counties.svg again, from the Census Bureau's county outlines. It needs Node and npm.
# The result is checked in, so the build needs neither.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

npm install --prefix "$work" --ignore-scripts --no-audit --no-fund --silent us-atlas@3.0.1 topojson-client@3.1.0 topojson-simplify@3.0.3
cp draw-counties.cjs "$work"
node "$work/draw-counties.cjs" > "$work/counties.svg"
cp "$work/counties.svg" ../../wwwroot/counties.svg
