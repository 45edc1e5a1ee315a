// Turns the clipboard's HTML into text for paste.js. The HTML is parsed apart from the page: nothing in it runs or loads.

/** @typedef {{ text: string, isStruck: boolean }} Run */
/** @typedef {{ isStruck: boolean, keepsLines: boolean, isRaised: boolean, depth: number }} Look */

const skipped = 'head, style, script, template, [hidden]';
const paragraphs = 'p, h1, h2, h3, h4, h5, h6, blockquote, pre, hr';
const lines = 'div, tr, dt, dd, caption, section, article, header, footer';
const maxSpan = 100;

/** @type {[number, string][]} */
const numerals = [[100, 'c'], [90, 'xc'], [50, 'l'], [40, 'xl'], [10, 'x'], [9, 'ix'], [5, 'v'], [4, 'iv'], [1, 'i']];

/**
 * Null where the clipboard's plain text loses nothing.
 * @param {string} html
 * @param {string | undefined} format The box's data-paste.
 * @returns {{ text: string, leftOut: string[] } | null}
 */
export function readHtml(html, format) {
    const page = new DOMParser().parseFromString(html, 'text/html');
    const reader = new Reader(format, strikingSelectors(page));
    const text = reader.textOf(page.body, { isStruck: false, keepsLines: false, isRaised: false, depth: 0 });
    return reader.isNeeded ? { text, leftOut: reader.leftOut } : null;
}

/**
 * Excel and Word strike through by class.
 * @param {Document} page
 */
function strikingSelectors(page) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync([...page.querySelectorAll('style')].map(style => style.textContent).join('\n'));
    return [...sheet.cssRules].flatMap(rule => rule instanceof CSSStyleRule && strikes(rule.style.cssText) ? [rule.selectorText] : []);
}

/** @param {string} style */
const strikes = style => /text-decoration[^;]*line-through/i.test(style);

/** @param {Element} element */
const styleOf = element => element.getAttribute('style') ?? '';

/** @param {number} depth */
const indent = depth => '   '.repeat(Math.max(0, depth - 1));

/**
 * The number of an item of an ordered list, as the list showed it.
 * @param {HTMLLIElement} item
 * @param {HTMLOListElement} list
 */
function labelOf(item, list) {
    let number = list.start - 1;
    for (const one of list.children) {
        if (one instanceof HTMLLIElement) number = one.hasAttribute('value') ? one.value : number + 1;
        if (one === item) break;
    }
    const type = item.style.listStyleType || list.style.listStyleType || list.type;
    let label = String(number);
    if (/^a$|alpha|latin/i.test(type) && number >= 1 && number <= 26) label = String.fromCharCode(96 + number);
    if (/^i$|roman/i.test(type) && number >= 1 && number < 400) {
        label = '';
        for (const [value, letters] of numerals) for (; number >= value; number -= value) label += letters;
    }
    return `${/^[AI]$|upper/.test(type) ? label.toUpperCase() : label}.`;
}

class Reader {
    /** True once something is met that plain text loses. */
    isNeeded = false;
    /** @type {string[]} */
    leftOut = [];

    /** The finished lines, the line being read, what goes before that line, and how many line ends are due. */
    written = '';
    /** @type {Run[]} */
    runs = [];
    prefix = '';
    gap = 0;

    /**
     * @param {string | undefined} format
     * @param {string[]} striking
     */
    constructor(format, striking) {
        this.format = format;
        this.striking = ['s', 'strike', 'del', ...striking];
    }

    /**
     * @param {Node} node
     * @param {Look} look
     */
    textOf(node, look) {
        const { written, prefix, gap } = this;
        Object.assign(this, { written: '', prefix: '', gap: 0 });
        this.read(node, look);
        this.endLine(0);
        const text = this.written;
        Object.assign(this, { written, prefix, gap });
        return text;
    }

    /**
     * @param {Node} node
     * @param {Look} outer
     */
    read(node, outer) {
        if (node instanceof Text) this.add(node.data, outer);
        if (!(node instanceof Element) || node.matches(skipped) || /display: *none/i.test(styleOf(node))) return;
        const style = styleOf(node);
        const look = {
            isStruck: outer.isStruck || strikes(style) || this.striking.some(selector => node.matches(selector)),
            keepsLines: outer.keepsLines || node.matches('pre') || /white-space: *pre/i.test(style),
            isRaised: outer.isRaised || node.matches('sup') || /vertical-align: *super/i.test(style),
            depth: Number(/mso-list:[^;]*level([1-9])/.exec(style)?.[1] ?? outer.depth + (node.matches('ul, ol') ? 1 : 0)),
        };
        if (node.matches('br')) this.endLine(this.runs.length ? 1 : this.gap + 1);
        else if (/mso-list: *ignore/i.test(style)) this.beginItem((node.textContent ?? '').trim(), look);
        else if (node instanceof HTMLTableElement && isGrid(node)) this.readTable(node, look);
        else this.readChildren(node, look);
    }

    /**
     * @param {Element} element
     * @param {Look} look
     */
    readChildren(element, look) {
        const isBlock = element.matches(`${paragraphs}, ul, ol`);
        const isInList = look.depth > (element.matches('ul, ol') ? 1 : 0);
        const gap = isBlock && !isInList ? 2 : Number(isBlock || element.matches(`${lines}, li`));
        if (gap) this.endLine(gap);
        if (element instanceof HTMLLIElement && !/list-style[^;]*none/.test(styleOf(element)))
            this.beginItem(element.parentElement instanceof HTMLOListElement ? labelOf(element, element.parentElement) : '•', look);
        for (const child of element.childNodes) this.read(child, look);
        if (element.matches('td, th')) this.add(' ', look);
        if (gap) this.endLine(gap);
        if (element.matches('li')) this.prefix = '';
    }

    /**
     * @param {string} label A number, or any character that stands for a bullet.
     * @param {Look} look
     */
    beginItem(label, look) {
        const isBullet = /^\D?$/u.test(label);
        if (!this.format) {
            this.prefix = isBullet ? '' : `${label} `;
            return;
        }
        this.isNeeded = true;
        if (this.format === 'markdown') this.prefix = `${indent(look.depth)}${isBullet ? '*' : label} `;
        else this.prefix = `${isBullet ? '•◦▪'[Math.max(0, look.depth - 1) % 3] : label} `;
    }

    /**
     * @param {HTMLTableElement} table
     * @param {Look} look
     */
    readTable(table, look) {
        if (table.caption) this.read(table.caption, look);
        this.endLine(2);
        /** @type {string[][]} */
        const grid = [...table.rows].map(() => []);
        for (const [top, row] of [...table.rows].entries()) {
            const isStruck = look.isStruck || strikes(styleOf(row)) || this.striking.some(selector => row.matches(selector));
            let left = 0;
            for (const cell of row.cells) {
                while (grid[top][left] !== undefined) left++;
                for (const covered of grid.slice(top, top + Math.max(1, cell.rowSpan)))
                    for (let column = 0; column < Math.min(cell.colSpan, maxSpan); column++) covered[left + column] = '';
                grid[top][left] = this.textOf(cell, { ...look, isStruck }).replace(/\s+/g, ' ');
            }
        }
        const length = Math.max(...grid.map(row => row.length));
        const rows = grid.map(row => this.rowOf(Array.from({ length }, (_, column) => row[column] ?? '')));
        if (this.format === 'markdown') rows.splice(1, 0, `${'|---'.repeat(length)}|`);
        this.isNeeded ||= Boolean(this.format);
        this.write(rows.join(this.format === 'text' ? '\n\n' : '\n'));
        this.endLine(2);
    }

    /** @param {string[]} cells */
    rowOf(cells) {
        if (this.format === 'markdown') return `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`;
        return this.format ? cells.map(cell => cell || '—').join(' | ') : cells.join('\t');
    }

    /**
     * @param {string} data
     * @param {Look} look
     */
    add(data, { isStruck, keepsLines, isRaised }) {
        // A footnote's number or an exponent would join the number before it.
        const raised = isRaised ? data.replace(/\d/g, digit => '⁰¹²³⁴⁵⁶⁷⁸⁹'[Number(digit)]) : data;
        this.isNeeded ||= raised !== data;
        for (const [index, line] of (keepsLines ? raised.split('\n') : [raised]).entries()) {
            if (index > 0) this.endLine(this.runs.length ? 1 : this.gap + 1);
            const text = line.replace(/\s+/g, ' '), last = this.runs.at(-1);
            if (last?.isStruck === isStruck) last.text += text;
            else if (last ? text : text.trim()) this.runs.push({ text, isStruck });
        }
    }

    /** @param {number} gap 1 for a new line, and 2 for an empty line before it. */
    endLine(gap) {
        const runs = this.runs;
        this.runs = [];
        const line = runs.map((run, at) => run.isStruck ? this.struck(run.text, runs[at - 1]?.text, runs[at + 1]?.text) : run.text)
            .join('').replace(/ +/g, ' ').trim();
        if (line) this.write(this.prefix + line);
        if (runs.length) this.prefix = '';
        this.gap = Math.min(Math.max(this.gap, gap), this.format ? 2 : 1);
    }

    /**
     * What stands in the place of struck words.
     * @param {string} text
     */
    struck(text, before = '', after = '') {
        const words = text.trim();
        if (!words) return text;
        this.isNeeded = true;
        if (this.format !== 'markdown') {
            this.leftOut.push(words);
            return text.startsWith(' ') && text.endsWith(' ') ? ' ' : '';
        }
        // Markdown takes "~~" between a sign and a letter for text, so a space goes there.
        const open = text.startsWith(' ') || (/[\p{L}\p{N}]$/u.test(before) && /^[^\p{L}\p{N}]/u.test(words)) ? ' ~~' : '~~';
        const close = text.endsWith(' ') || (/^[\p{L}\p{N}]/u.test(after) && /[^\p{L}\p{N}]$/u.test(words)) ? '~~ ' : '~~';
        return open + words.replace(/[\\~`*_[\]]/g, '\\$&') + close;
    }

    /** @param {string} text */
    write(text) {
        this.written += this.written ? '\n'.repeat(this.gap) + text : text.replace(/^ +/, '');
        this.gap = 0;
    }
}

/**
 * False for a table that only lays out a page or an email.
 * @param {HTMLTableElement} table
 */
function isGrid(table) {
    return table.rows.length > 1 && [...table.rows].some(row => row.cells.length > 1) && !table.querySelector('table');
}
