// The code on an inspector's printed sheet: a random seed of 128 bits and a checksum of 12, in Crockford's base 32.
// Sheets outlive releases, so neither the code nor the secret that follows from it may change.
import { digest, numberOf, q } from './belenios-group.js';

const alphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const length = 28;
const checksumBits = 12n;

// The whole code is a multiple of this prime, so any mistake within two neighboring characters shows.
const prime = 4093n;

function codeOf(seed) {
    const shifted = seed << checksumBits;
    const digits = (shifted + (prime - shifted % prime) % prime).toString(32).padStart(length, '0');
    return Array.from(digits, digit => alphabet[parseInt(digit, 32)]).join('').match(/.{4}/g).join('-');
}

/** A new code: seven groups of four characters. */
export const newSheetCode = () => codeOf(numberOf(crypto.getRandomValues(new Uint8Array(16))));

/** The code as it was printed, or null if it is mistyped. Case, spaces, dashes, O for 0, and I or L for 1 don't matter. */
export function readSheetCode(typed) {
    const characters = typed.toUpperCase().replace(/[\s\p{Pd}]/gu, '').replaceAll('O', '0').replace(/[IL]/g, '1');
    const digits = Array.from(characters, character => alphabet.indexOf(character));
    if (digits.length !== length || digits.includes(-1)) return null;
    const code = codeOf(digits.reduce((number, digit) => number * 32n + BigInt(digit), 0n) >> checksumBits);
    return code.replaceAll('-', '') === characters ? code : null;
}

/** The inspector's private key. */
export async function secretOf(typed) {
    const code = readSheetCode(typed);
    if (!code) throw new Error('The code is mistyped.');
    return numberOf(await digest('SHA-384', `inspector-key|${code}`)) % q;
}
