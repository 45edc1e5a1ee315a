// The group BELENIOS-2048 and its proofs. Section numbers are those of the Belenios specification 2.0.

// Section 5.1: the powers of g modulo p, of which there are q.
export const groupName = 'BELENIOS-2048';
const p = BigInt(
    '2069478569142254640101364365750500806492298929575110409710088478705737421924271740192223725449768433812906663313807895840496'
    + '0054389636289796393038773905722803605973749427671376777618898589872735865049081167099310535867780980030790491654063777173764'
    + '1986785272734744763418356000356983051931442845617019110007867373073335641239717328979132404745788344682606523279746479511376'
    + '7265869358218004631792207366886005262718636338608879688212076943236614949100292344434637322214588410058642105024212036543356'
    + '1201320481118852408731077014151666200162313177169372189248078507711827842317498073276598828825169183103125680162072880719');
export const g = BigInt(
    '2402352677501852209227687703532399932712287657378364916510075318787663274146353219320285676155269678799694668298749389095083'
    + '8965734256019006010684771644917354741372831046104586813145117816467554005274028898461398645326612150557970971620161682703128'
    + '8643245666383486363578210615491841998253431518974065818686865115135857641013888221539601604322884360393098933366277284840659'
    + '3138406010231675095763777982665103606822406635076697764025346253773085133173495194248967754052573659049492477631475991575198'
    + '775177711481490920456600205478127054728238140972518639858334115700568353695553423781475582491896050296680037745308460627');
export const q = 78571733251071885079927659812671450121821421258408794611510081919805623223441n;

export const times = (left, right) => left * right % p;
export const modQ = number => (number % q + q) % q;
export const sumOf = numbers => modQ(numbers.reduce((sum, number) => sum + number, 0n));

export function power(root, exponent) {
    const small = [1n];
    while (small.length < 16) small.push(times(small.at(-1), root));
    let result = 1n;
    for (const digit of exponent.toString(16)) {
        for (let bit = 0; bit < 4; bit++) result = times(result, result);
        result = times(result, small[parseInt(digit, 16)]);
    }
    return result;
}

const inverseOfG = power(g, q - 1n);

export const isInGroup = number => number > 0n && number < p && power(number, q) === 1n;

/** The encryption of the sum of what the two encrypt (section 4.16). */
export const add = (left, right) => ({ alpha: times(left.alpha, right.alpha), beta: times(left.beta, right.beta) });
export const zero = { alpha: 1n, beta: 1n };

/** The bytes as a big-endian number. */
export const numberOf = bytes => bytes.reduce((number, byte) => number << 8n | BigInt(byte), 0n);

/** A random exponent. With 128 bits more than q has, the remainder has no bias that could be measured. */
export const draw = () => numberOf(crypto.getRandomValues(new Uint8Array(48))) % q;

export const digest = async (algorithm, text) => new Uint8Array(await crypto.subtle.digest(algorithm, new TextEncoder().encode(text)));

/** An election's fingerprint, a ballot's tracker, and what is signed (section 4.15). */
export const hash = async json => btoa(String.fromCharCode(...await digest('SHA-256', json))).replace(/=+$/, '');

const challengeOf = async (statement, commitments) => numberOf(await digest('SHA-256', `${statement}|${commitments.join(',')}`)) % q;
const respond = (challenge, nonce, secret) => ({ challenge, response: modQ(nonce - secret * challenge) });
const commitment = (proof, root, raised) => times(power(root, proof.response), power(raised, proof.challenge));

/** Proves knowledge of the secret to which each root was raised (sections 4.5, 4.14 and 4.18). */
export async function prove(statement, secret, roots) {
    const nonce = draw();
    return respond(await challengeOf(statement, roots.map(root => power(root, nonce))), nonce, secret);
}

/** Whether the proof shows knowledge of the public key's secret. */
export const proves = async (proof, statement, publicKey) =>
    proof.challenge === await challengeOf(statement, [commitment(proof, g, publicKey)]);

const intervalChallenge = (cases, publicKey, context, { alpha, beta }) => challengeOf(
    `prove|${context}|${alpha},${beta}`,
    cases.flatMap((proof, votes) =>
        [commitment(proof, g, alpha), commitment(proof, publicKey, times(beta, power(inverseOfG, BigInt(votes))))]));

/** Proves that the ciphertext, which holds these votes, holds 0 to max: one case for each number (section 4.12). */
export async function proveInterval(publicKey, context, ciphertext, secret, votes, max) {
    // With a challenge of 0 and the nonce as its response, the true case commits to the nonce alone.
    const cases = Array.from({ length: max + 1 }, (_, at) => ({ challenge: at === votes ? 0n : draw(), response: draw() }));
    const challenge = await intervalChallenge(cases, publicKey, context, ciphertext);
    cases[votes] = respond(modQ(challenge - sumOf(cases.map(proof => proof.challenge))), cases[votes].response, secret);
    return cases;
}

export const provesInterval = async (cases, publicKey, context, ciphertext) =>
    sumOf(cases.map(proof => proof.challenge)) === await intervalChallenge(cases, publicKey, context, ciphertext);
