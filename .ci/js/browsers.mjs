// browsers.mjs FILE...: reports what the oldest supported browsers lack in styles, scripts and markup, by MDN's compatibility data.
// Styles are parsed. Scripts and markup are read by name, so a method whose name an older API also has goes unnoticed.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { generate, parse, walk } from 'css-tree';

/** @typedef {import('@mdn/browser-compat-data').Identifier} Feature */
/** @typedef {(line: number, name: string, feature: Feature | undefined) => void} Check */

/** @type {import('@mdn/browser-compat-data').CompatData} */
const { api, css, html, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data');

// The manual names these: docs/use/getting-started.md.
const oldest = /** @type {const} */ ([['safari', 16.4], ['safari_ios', 16.4], ['chrome', 112], ['firefox', 121]]);

// A browser without one of these ignores it, and the page still works.
const optional = new Set([
    '(scripting)', ':details-content', 'break-after: avoid', 'contain-intrinsic-size', 'content-visibility', 'cursor: default',
    'cursor: pointer', 'field-sizing', 'forced-color-adjust', 'orphans', 'overflow-anchor', 'overflow-clip-margin', 'print-color-adjust',
    'resize', 'scroll-initial-target', 'scrollbar-gutter', 'scrollbar-width', 'text-wrap', 'widows', '[autocapitalize]', '[autocorrect]',
    'details[name]', 'img[fetchpriority]', 'link[fetchpriority]', 'script[fetchpriority]',
]);

/** @param {Feature | undefined} feature @param {string} [prefix] Counts as support, where it is written too. */
function lacking(feature, prefix) {
    const support = feature?.__compat?.support;
    if (!support) return [];
    return oldest.filter(([browser, version]) => ![support[browser] ?? []].flat().some(range =>
        !range.flags && !range.alternative_name && (!range.prefix || range.prefix === prefix)
        && Number.parseFloat(`${range.version_added}`.replace('≤', '')) <= version
        && !(Number.parseFloat(`${range.version_removed}`) <= version)));
}

/** @param {Feature} tree @returns {[string, Feature][]} Every feature below it, by its own name. */
const flatten = tree => Object.entries(tree).filter(([name]) => name !== '__compat')
    .flatMap(([name, below]) => [[name, /** @type {Feature} */ (below)], ...flatten(/** @type {Feature} */ (below))]);

/** @param {[string, Feature][]} features @returns The names of which no bearer is supported. */
function unsupported(features) {
    const supported = new Set(features.filter(([, feature]) => !lacking(feature).length).map(([name]) => name));
    return new Map(features.filter(([name]) => !supported.has(name)));
}

const functions = unsupported(flatten(css.types));
const globals = /** @type {Record<string, Feature>} */ ({ ...api, ...javascript.builtins });
const methods = unsupported(Object.values(globals).flatMap(owner => Object.keys(owner).map(
    name => /** @type {[string, Feature]} */ ([name.replace('_static', ''), owner[name]]))));

/** @param {string} text @param {Check} check */
function checkStyles(text, check) {
    walk(parse(text, { positions: true, parseCustomProperty: true }), /** @this {import('css-tree').WalkContext} */ function (node) {
        const line = node.loc?.start.line ?? 0;
        if (node.type === 'Atrule' && node.name === 'supports') return walk.skip;
        if (node.type === 'Atrule') check(line, `@${node.name}`, css['at-rules'][node.name]);
        if (node.type === 'Feature') check(line, `(${node.name})`, css['at-rules'].media[node.name]);
        if (node.type === 'PseudoClassSelector' || node.type === 'PseudoElementSelector') {
            check(line, `:${node.name}`, css.selectors[node.name]);
        }
        if (node.type === 'Rule' && this.rule) check(line, 'a nested rule', css.selectors.nesting);
        if (node.type === 'Function') check(line, `${node.name}()`, functions.get(node.name));
        if (node.type === 'Dimension') check(line, node.unit, css.types.length[node.unit]);
        if (node.type !== 'Declaration' || node.property.startsWith('-')) return;

        const { property } = node, feature = css.properties[property], value = generate(node.value);
        const siblings = this.block?.children.toArray().filter(other => other.type === 'Declaration') ?? [];
        if (!siblings.some(other => other.property === `-webkit-${property}`) || lacking(feature, '-webkit-').length) {
            check(line, property, feature);
        }
        // A browser drops a value that it doesn't know and keeps the one before, unless var() hides it until it is used.
        if (siblings.find(other => other.property === property) !== node && !value.includes('var(')) return;
        if (!lacking(feature).length) check(line, `${property}: ${value}`, feature?.[value]);
        if (property === 'content' && /\/\s*"[^"]*"$/.test(value)) check(line, 'content with alternative text', feature.alt_text);
    });
}

/** A call written as name?.() has asked first. @param {string} text @param {Check} check */
function checkScript(text, check) {
    for (const [index, code] of text.split('\n').map(line => line.replace(/(^|\s)(\/\/|\/?\*).*/, '')).entries()) {
        for (const [, name] of code.matchAll(/\bnew ([A-Z]\w+)/g)) check(index + 1, name, globals[name]);
        for (const [call, owner, name] of code.matchAll(/\b([A-Z]\w+)\.(\w+)\(/g)) {
            check(index + 1, `${call})`, globals[owner]?.[`${name}_static`] ?? globals[owner]?.[name]);
        }
        // Single words are too often our own.
        for (const [, name] of code.matchAll(/\b([a-z]+[A-Z]\w*)\(/g)) {
            const isOurs = new RegExp(`(function|const|let) ${name}\\b|[{,] ${name}[, ]`).test(text);
            if (!isOurs) check(index + 1, `${name}()`, methods.get(name));
        }
    }
}

/** @param {string} text @param {Check} check */
function checkMarkup(text, check) {
    for (const { 1: tag, 2: attributes, index } of text.matchAll(/<([a-z]+)((?:\s(?:"[^"]*"|[^"<>])*)?)>/g)) {
        const line = text.slice(0, index).split('\n').length;
        check(line, `<${tag}>`, html.elements[tag]);
        for (const name of attributes.replace(/"[^"]*"/g, '').split(/[\s=]+/)) {
            check(line, `${tag}[${name}]`, html.elements[tag]?.[name]);
            if (name !== 'is') check(line, `[${name}]`, html.global_attributes[name]);   // "is" is C# here
        }
    }
}

for (const file of process.argv.slice(2).filter(existsSync)) {
    const checkFile = file.endsWith('.css') ? checkStyles : file.endsWith('.js') ? checkScript : checkMarkup;
    checkFile(readFileSync(file, 'utf8'), (line, name, feature) => {
        const browsers = optional.has(name) ? [] : lacking(feature).map(browser => browser.join(' '));
        if (!browsers.length) return;
        console.log(`${file}:${line}: ${name} is missing in ${browsers.join(', ')}. Add a fallback, or see .ci/js/browsers.mjs.`);
        process.exitCode = 1;
    });
}
