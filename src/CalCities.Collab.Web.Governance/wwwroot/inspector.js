// An inspector's sheets. A code is only ever in this script, on the screen and on paper: the hub gets public keys and proofs.
import { decrypt, newSheetCode, publicKeyOf, readSheetCode, sumChecked, trusteeKey } from './belenios.js';
import { partsOf, show } from './secret-parts.js';
import { call } from './circuit.js';

const unreachable = 'The hub is busy or can’t be reached. Keep this page open, and press again in a minute.';

// As ElectionWords.NumberOf has it.
const numberOf = publicKey => publicKey.slice(-4);

/** Calls the component, which answers with the sentence of a refusal or with nothing. */
async function send(owner, method, ...args) {
    const refusal = await call(owner, method, ...args).catch(() => unreachable);
    if (refusal) throw new Error(refusal);
}

/** The listener of a button whose work takes a while. What the work throws is a sentence for the inspector. */
function oneAtATime(root, { say, refuse }, work) {
    let isBusy = false;
    return async () => {
        if (isBusy) return;
        const button = root.querySelector('.primary');
        button.setAttribute('aria-disabled', isBusy = true);
        refuse('');
        await work().catch(error => refuse(error.message));
        say('');
        button.setAttribute('aria-disabled', isBusy = false);
    };
}

/** Shows a new code, and sends its public key when the inspector has the copies. */
export async function makeSheet(root, owner) {
    const parts = partsOf(root);
    const code = root.querySelector('[data-part="code"]').textContent || newSheetCode();
    for (const place of root.querySelectorAll('[data-part="code"]')) show(place, code);
    const [key, number] = [await trusteeKey(code), numberOf(await publicKeyOf(code))];
    for (const place of root.querySelectorAll('[data-part="number"]')) show(place, number);
    parts.on('click', '[data-act="print"]', () => print());
    parts.on('click', '[data-act="save"]', oneAtATime(root, parts, () => {
        parts.say('Sending your public key …');
        return send(owner, 'Save', key);
    }));
    return { stop: parts.stop };
}

async function mistakeIn(field, fields) {
    const code = readSheetCode(field.value), wanted = numberOf(field.dataset.key);
    if (!field.value.trim()) return `Type the code from sheet ${wanted}.`;
    if (!code) return 'This code is mistyped. It has seven groups of four characters: compare each with the sheet.';
    const key = await publicKeyOf(code);
    if (key === field.dataset.key) return '';
    return fields.some(other => other.dataset.key === key)
        ? `This is your other sheet. Type sheet ${wanted} here.`
        : `This is sheet ${numberOf(key)}, which is from another election, or replaced, or not needed now. Type sheet ${wanted} here.`;
}

/** Calls `use` with the sheets that were typed, once each is the one that its field asks for. */
function takeSheets(root, needsAll, use) {
    const parts = partsOf(root);
    const press = oneAtATime(root, parts, async () => {
        const fields = [...root.querySelectorAll('input')], filled = fields.filter(field => field.value.trim());
        const used = needsAll || !filled.length ? fields : filled, wrong = [];
        for (const field of fields) {
            const mistake = used.includes(field) ? await mistakeIn(field, fields) : '';
            show(field.closest('.field').querySelector('.refusal'), mistake);
            field.setAttribute('aria-invalid', !!mistake);
            if (mistake) wrong.push(field);
        }
        if (wrong.length) return wrong[0].focus();
        await use(used.map(({ value, dataset }) => ({ code: value, key: dataset.key, place: Number(dataset.place) })), parts.say);
    });
    parts.on('click', '[data-act="send"]', press);
    parts.on('keydown', 'input', (_, { key }) => { if (key === 'Enter') press(); });
    return { stop: parts.stop };
}

export const trial = (root, owner) => takeSheets(root, true, ([own, handed]) => send(owner, 'PassTrial', own.key, handed.key));

/** Checks and adds up all ballots here, so that the hub can't pass one voter's ballot off as the sum. */
export function count(root, owner, { election, ballots }) {
    const bar = root.querySelector('progress');
    let sum;

    async function addUp(say) {
        say('Fetching the encrypted ballots …');
        const all = await fetch(ballots).then(answer => answer.ok ? answer.json() : null).catch(() => null);
        if (!all) throw new Error('The ballots couldn’t be fetched. Check your connection, and press again.');
        say(`Checking ${all.length} ballots. Keep this page open.`);
        return sumChecked(election, all, (value, max) => Object.assign(bar, { hidden: value === max, max, value }));
    }

    return takeSheets(root, false, async (sheets, say) => {
        sum ??= await addUp(say);
        say('Decrypting the sum …');
        for (const { code, place } of sheets) await send(owner, 'EnterShare', place, await decrypt(sum, code));
    });
}
