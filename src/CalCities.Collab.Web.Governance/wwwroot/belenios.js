// Secret ballots in Belenios format version 1: an inspector's key, a voter's ballot, the sum and its decryption.
// Section numbers are those of the Belenios specification 2.0. The host's side is in Grains/Elections/Belenios.
// JSON comes and goes as the exact text that is stored and hashed. WebCrypto needs HTTPS or localhost.
import {
    add, draw, g, groupName, hash, isInGroup, power, prove, proveInterval, proves, provesInterval, q, sumOf, times, zero,
} from './belenios-group.js';
import { secretOf } from './belenios-sheet.js';

export { newSheetCode, readSheetCode } from './belenios-sheet.js';

// The host's limit (BeleniosJson.MaxLength).
const maxBallotLength = 30_000;

// The result of fewer ballots would tell too much about each.
const minBallots = 5;

const write = message => JSON.stringify(message, (_, value) => typeof value === 'bigint' ? value.toString() : value);

async function readElection(electionJson) {
    const { uuid, public_key, questions: [{ answers, max }] } = JSON.parse(electionJson);
    return { uuid, fingerprint: await hash(electionJson), publicKey: BigInt(public_key), answers, max };
}

// Proofs are bound to the election, the credential and all choices, so nobody can cast a copy (S0 and S in section 4.11).
const choiceContext = (election, credential) => `${election.fingerprint}|${credential}`;
const overallContext = (context, choices) => `${context}|${choices.map(({ alpha, beta }) => `${alpha},${beta}`).join(',')}`;

/** The public key of a sheet's code, in decimal. */
export const publicKeyOf = async code => power(g, await secretOf(code)).toString();

/** The JSON of the public key with its proof of knowledge (section 4.5). */
export async function trusteeKey(code) {
    const secret = await secretOf(code);
    const publicKey = power(g, secret);
    return write({ pok: await prove(`pok|${groupName}|${publicKey}`, secret, [g]), public_key: publicKey });
}

/** Encrypts a vote for the answers at these indexes, from 0, under a credential that is used once (sections 4.11 to 4.15). */
export async function makeBallot(electionJson, chosenIndexes) {
    const election = await readElection(electionJson);
    const { publicKey, max } = election;
    const votes = election.answers.map((_, at) => Number(chosenIndexes.includes(at)));
    const total = votes.filter(vote => vote).length;
    if (total !== chosenIndexes.length) throw new Error('A choice is repeated or is not on the ballot.');
    if (total > max) throw new Error(`Choose no more than ${max}.`);

    const signingKey = draw();
    const credential = power(g, signingKey);
    const context = choiceContext(election, credential);
    const secrets = votes.map(draw);
    const choices = secrets.map((secret, at) => ({ alpha: power(g, secret), beta: times(power(publicKey, secret), votes[at] ? g : 1n) }));
    const individual_proofs = [];
    for (const [at, choice] of choices.entries()) {
        individual_proofs.push(await proveInterval(publicKey, context, choice, secrets[at], votes[at], 1));
    }
    const overall_proof = await proveInterval(publicKey, overallContext(context, choices), choices.reduce(add), sumOf(secrets), total, max);

    const unsigned = unsignedBallot(election, credential, { choices, individual_proofs, overall_proof });
    const signedHash = await hash(write(unsigned));
    return write({ ...unsigned, signature: { hash: signedHash, proof: await prove(`sig|${signedHash}`, signingKey, [g]) } });
}

const unsignedBallot = (election, credential, answer) =>
    ({ election_uuid: election.uuid, election_hash: election.fingerprint, credential, answers: [answer] });

function readNumber(text) {
    if (!/^\d{1,617}$/.test(text)) throw new RangeError();
    return BigInt(text);
}

const readCiphertext = ({ alpha, beta }) => ({ alpha: readNumber(alpha), beta: readNumber(beta) });
const readProof = ({ challenge, response }) => ({ challenge: readNumber(challenge) % q, response: readNumber(response) % q });
const readList = (items, length, read) => Array.from({ length }, (_, at) => read(items[at]));

// The ballot's parts, or null unless writing them again gives the same text. That one rule refuses another election, a wrong count,
// an exponent out of range, a wrong signed hash, and any other spelling.
async function readBallot(election, ballotJson) {
    if (ballotJson.length > maxBallotLength) return null;
    let credential, answer, signature;
    try {
        const ballot = JSON.parse(ballotJson);
        const [{ choices, individual_proofs, overall_proof }] = ballot.answers;
        credential = readNumber(ballot.credential);
        signature = readProof(ballot.signature.proof);
        answer = {
            choices: readList(choices, election.answers.length, readCiphertext),
            individual_proofs: readList(individual_proofs, election.answers.length, cases => readList(cases, 2, readProof)),
            overall_proof: readList(overall_proof, election.max + 1, readProof),
        };
    } catch {
        return null;
    }
    const unsigned = unsignedBallot(election, credential, answer);
    const signedHash = await hash(write(unsigned));
    const isExact = write({ ...unsigned, signature: { hash: signedHash, proof: signature } }) === ballotJson;
    return isExact ? { credential, ...answer, signedHash, signature } : null;
}

async function isValid(election, { credential, choices, individual_proofs, overall_proof, signedHash, signature }) {
    if (credential === 1n || ![credential, ...choices.flatMap(({ alpha, beta }) => [alpha, beta])].every(isInGroup)) return false;
    if (!await proves(signature, `sig|${signedHash}`, credential)) return false;
    const context = choiceContext(election, credential);
    for (const [at, choice] of choices.entries()) {
        if (!await provesInterval(individual_proofs[at], election.publicKey, context, choice)) return false;
    }
    return provesInterval(overall_proof, election.publicKey, overallContext(context, choices), choices.reduce(add));
}

// A message, because a tab in the background runs timers as seldom as once a minute.
const nextTask = () => new Promise(resume => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => { port1.close(); resume(); };
    port2.postMessage(null);
});

/**
 * Checks every ballot and returns their encrypted sum with the election's fingerprint, as BeleniosElection.Sum does (section 4.16).
 * Calls onProgress(done, total) after each ballot. An error's message is a sentence for the inspector.
 */
export async function sumChecked(electionJson, ballotJsons, onProgress) {
    if (ballotJsons.length < minBallots) throw new Error(`With fewer than ${minBallots} ballots, a count would not keep them secret.`);
    const election = await readElection(electionJson);
    const credentials = new Set();
    let totals = election.answers.map(() => zero);
    for (const [at, ballotJson] of ballotJsons.entries()) {
        const ballot = await readBallot(election, ballotJson);
        if (!ballot || !await isValid(election, ballot)) throw new Error(`Ballot ${at + 1} is not a valid ballot of this election.`);
        if (credentials.has(ballot.credential)) throw new Error(`Ballot ${at + 1} has the same credential as an earlier ballot.`);
        credentials.add(ballot.credential);
        totals = totals.map((total, answer) => add(total, ballot.choices[answer]));
        onProgress?.(at + 1, ballotJsons.length);
        await nextTask();
    }
    return write({ election_hash: election.fingerprint, encrypted_tally: [totals] });
}

/**
 * The JSON of an inspector's partial decryption (section 4.18).
 * Pass only what sumChecked returned in this browser: a sum from elsewhere could be one voter's ballot.
 */
export async function decrypt(sumJson, code) {
    const secret = await secretOf(code);
    const { election_hash, encrypted_tally: [totals] } = JSON.parse(sumJson);
    const alphas = totals.map(total => readNumber(total.alpha));
    if (!alphas.every(isInGroup)) throw new Error('This is not a sum of ballots.');
    const statement = `decrypt|${election_hash}|${power(g, secret)}`;
    const proofs = await Promise.all(alphas.map(alpha => prove(statement, secret, [g, alpha])));
    return write({ decryption_factors: [alphas.map(alpha => power(alpha, secret))], decryption_proofs: [proofs] });
}
