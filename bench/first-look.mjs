// node bench/first-look.mjs [--signed-out] ADDRESS [RUNS [PORT [PATH...]]]
// The main pages of a demonstration that runs on this machine, on a phone with a slow line and an empty cache.
// Then how soon a discussion answers the finger there.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

const isSignedOut = process.argv[2] === '--signed-out';
const [address, runs = 3, port = 0, ...paths] = process.argv.slice(isSignedOut ? 3 : 2);
if (!URL.canParse(address) || !(runs >= 1)) {
  console.error('node bench/first-look.mjs [--signed-out] ADDRESS [RUNS [PORT [PATH...]]]');
  console.error('ADDRESS of a demonstration, RUNS of each page (3), PORT of the relay');
  process.exit(2);
}
const hub = new URL(address), persona = 'eq-chair', discussion = '/threads/sb594-landfills';
const bytesAMillisecond = 200, roundTrip = 150, packet = 1460;

// The line: a relay, which holds WebSockets as it does requests. Connections take turns on it, and opening one costs a round trip.
let received = 0;
function oneWay() {
  const waiting = new Map();
  let freeAt = 0, isSending = false;
  async function send() {
    [isSending, freeAt] = [true, Math.max(freeAt, performance.now())];
    for (const [to, packets] of waiting) {
      const bytes = packets.shift();
      waiting.delete(to);
      if (packets.length) waiting.set(to, packets);
      freeAt += bytes.length / bytesAMillisecond;
      if (freeAt - performance.now() >= 1) await pause(freeAt - performance.now());
      setTimeout(() => bytes.length ? to.write(bytes) : to.end(), roundTrip / 2);
    }
    isSending = false;
  }
  return (from, to) => {
    const queue = packets => {
      waiting.set(to, [...waiting.get(to) ?? [], ...packets]);
      if (!isSending) send();
    };
    const cut = bytes => bytes.length > packet ? [bytes.subarray(0, packet), ...cut(bytes.subarray(packet))] : [bytes];
    from.on('data', bytes => queue(cut(bytes))).on('end', () => queue([Buffer.alloc(0)]));
  };
}
const [up, down] = [oneWay(), oneWay()], sockets = new Set();
const relay = createServer({ noDelay: true }, async phone => {
  const host = connect({ host: hub.hostname, port: hub.port, noDelay: true });
  for (const socket of [phone, host]) socket.on('error', () => socket.destroy());
  sockets.add(phone);
  await pause(roundTrip);
  up(phone, host);
  down(host, phone);
}).listen(Number(port), '127.0.0.1');
await once(relay, 'listening');
const origin = `http://127.0.0.1:${relay.address().port}`;
const bytesSoFar = () => [...sockets].reduce((sum, socket) => sum + socket.bytesWritten, 0) - received;

// Chromium, by its own protocol.
const profile = mkdtempSync(join(tmpdir(), 'collab-first-look-'));
const browser = spawn('chromium-headless-shell', ['--no-sandbox', '--disable-gpu', '--disable-background-networking',
  '--remote-debugging-pipe', `--user-data-dir=${profile}`], { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] });
const asked = new Map();
let lastId = 0, unread = '', onPainted;
browser.stdio[4].setEncoding('utf8').on('data', text => {
  const messages = (unread + text).split('\0');
  unread = messages.pop();
  for (const { id, result, error, method } of messages.map(message => JSON.parse(message))) {
    if (method === 'Runtime.bindingCalled') onPainted();
    if (error) asked.get(id).reject(new Error(error.message));
    else asked.get(id)?.resolve(result);
  }
});
const ask = (method, params, sessionId) => new Promise((resolve, reject) => {
  asked.set(++lastId, { resolve, reject });
  browser.stdio[3].write(`${JSON.stringify({ id: lastId, method, params, sessionId })}\0`);
});

/** In the page: the frame from which something holds, and goes on holding for half a second. */
function watch(isStatic) {
  const from = (holds, onBegin) => new Promise((done, fail) => {
    let since = null;
    setTimeout(fail, 20_000);
    requestAnimationFrame(function look() {
      if (!holds()) since = null;
      else if (since === null) [since] = [performance.now(), onBegin?.()];
      if (since !== null && performance.now() - since > 500) done(since);
      else requestAnimationFrame(look);
    });
  });
  const main = () => document.querySelector('.foot') && document.querySelector('main');
  const heading = () => main()?.querySelector('h1')?.textContent;
  const isFilled = () => heading() && !main().querySelector('.skeleton');
  const isLive = () => isStatic || main().hasAttribute('data-live') || document.body.hasAttribute('data-listening');
  const firstPaint = () => performance.getEntriesByName('first-contentful-paint')[0].startTime;
  let shifted = 0;
  new PerformanceObserver(list => { for (const shift of list.getEntries()) shifted += shift.value; })
    .observe({ type: 'layout-shift', buffered: true });
  window.opened = Promise.all([from(isFilled, () => painted('')), from(() => isFilled() && isLive())])
    .then(([filled, live]) => [Math.max(filled, firstPaint()), live, shifted]);
  window.goTo = async href => {
    const [left, began, before] = [heading(), performance.now(), shifted];
    document.body.appendChild(Object.assign(document.createElement('a'), { href })).click();
    return [await from(() => isFilled() && heading() !== left) - began, shifted - before];
  };
}

/** In a discussion: tries to type and press in every frame from the first that can be read, and again once the page is live. */
function useDiscussion() {
  const find = selector => document.querySelector(`:is(${selector}):not([hidden] *)`);
  const until = async holds => {
    do await new Promise(requestAnimationFrame); while (!holds());
    return performance.now();
  };
  const timePress = async (selector, shows) => {
    const began = performance.now();
    find(selector).click();
    return await until(() => find(shows)?.checkVisibility()) - began;
  };
  const type = value => Object.assign(find('.composer textarea'), { value }).dispatchEvent(new Event('input', { bubbles: true }));
  const agree = '[data-key="agree"]', isAnswered = () => !find(`${agree}[aria-busy]`);
  window.used = (async () => {
    const filled = await until(() => find('.post .words'));
    const [typed, pressed] = await Promise.all([
      until(() => find('.composer textarea:enabled') && type(`At ${filled}`)),
      until(() => { find(agree)?.click(); return !isAnswered(); }),
    ]);
    const recorded = await until(isAnswered);
    if (find('.composer textarea').value !== `At ${filled}`) throw new Error('What was typed is lost.');
    const readable = Math.max(filled, performance.getEntriesByName('first-contentful-paint')[0].startTime);
    const menu = await timePress('[data-local="toggle"]', '[data-local="quote"]');
    const reply = await timePress('[data-local="reply"]', '.composer:focus-within .cited');
    const agreement = await timePress(agree, `${agree}[aria-busy]`);
    type('');
    find('[data-local="uncite"]').click();
    await until(() => isAnswered() && !JSON.stringify(localStorage).includes('draft'));
    return [Math.max(0, typed - readable, pressed - readable), recorded - readable, menu, reply, agreement];
  })();
}

const isWatched = path => /^\/hearings\/C[^/]*$|\/watch$/.test(path);

/** A phone with an empty cache, which runs a script in each page. */
async function newPhone(cookies, source) {
  const { browserContextId } = await ask('Target.createBrowserContext');
  const { targetId } = await ask('Target.createTarget', { url: 'about:blank', browserContextId });
  const { sessionId } = await ask('Target.attachToTarget', { targetId, flatten: true });
  const tell = (method, params) => ask(method, params, sessionId);
  const valueOf = async expression => {
    const { result, exceptionDetails } = await tell('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true });
    if (exceptionDetails) throw new Error(`The page failed at ${expression}.`);
    return result.value;
  };
  await Promise.all([
    tell('Page.enable'), tell('Runtime.enable'), tell('Runtime.addBinding', { name: 'painted' }),
    tell('Network.setCookies', { cookies: cookies.map(([name, value]) => ({ name, value, url: origin })) }),
    tell('Emulation.setDeviceMetricsOverride', { width: 390, height: 844, deviceScaleFactor: 1, mobile: true }),
    tell('Page.addScriptToEvaluateOnNewDocument', { source }),
  ]);
  return { tell, valueOf, close: () => ask('Target.disposeBrowserContext', { browserContextId }) };
}

/** The first visit, and a second one with a full cache. */
async function measureUse(cookies) {
  const { tell, valueOf, close } = await newPhone(cookies, `(${useDiscussion})()`), visits = [];
  while (visits.length < 2) {
    await tell('Page.navigate', { url: `${origin}${discussion}?visit=${visits.length}` });
    visits.push(await valueOf('used'));
  }
  await close();
  return visits;
}

const mediansOf = rows => rows[0].map((_, at) => rows.map(row => row[at]).sort((one, other) => one - other)[(runs - 1) >> 1]);

async function measure(path, next, cookies) {
  const { tell, valueOf, close } = await newPhone(cookies, `(${watch})(${isSignedOut})`);
  received += bytesSoFar();
  let bytesAtPaint;
  onPainted = () => { bytesAtPaint = bytesSoFar(); };
  await tell('Page.navigate', { url: origin + path });
  const [painted, live, shift] = await valueOf('opened'), bytes = bytesSoFar();
  // A page without a circuit leaves by a new request, and so does a link to one.
  const toNext = isSignedOut || [path, next].some(isWatched) ? [NaN, NaN] : await valueOf(`goTo(${JSON.stringify(next)})`);
  await close();
  return [painted, bytesAtPaint / 1000, isSignedOut ? NaN : live, bytes / 1000, shift, ...toNext];
}

async function signIn() {
  const cookiesOf = answer => answer.headers.getSetCookie().map(cookie => cookie.split(';')[0]);
  const form = await fetch(new URL(`/signin?q=${persona}`, hub));
  const token = /name="__RequestVerificationToken" value="([^"]*)"/.exec(await form.text())[1];
  const answer = await fetch(new URL('/signin/demo', hub), {
    method: 'POST', redirect: 'manual', headers: { cookie: cookiesOf(form).join('; ') },
    body: new URLSearchParams({ __RequestVerificationToken: token, persona }),
  });
  return cookiesOf(answer).map(cookie => cookie.split('='));
}

async function aHearing(cookies) {
  const headers = { cookie: cookies.map(cookie => cookie.join('=')).join('; ') };
  const page = await (await fetch(new URL('/hearings', hub), { headers })).text();
  return /href="(\/hearings\/C[^"#]*)/.exec(page)[1];
}

try {
  const cookies = isSignedOut ? [] : await signIn();
  const usual = isSignedOut ? ['/', '/league/eq'] : [
    '/', '/bills', '/bills/202520260AB306', discussion, '/hearings', await aHearing(cookies), '/meetings',
    '/meetings/eq-next', '/groups', '/groups/eq', '/meetings/eq-next/screen', '/directory', '/inbox', '/letters',
  ];
  const pages = paths.length ? paths : usual;
  console.log(`Load average ${loadavg()[0]} at the start; median of ${runs}.\n`);
  const columns = [['content painted, ms', 0], ['KB until then', 1], ['live, ms', 0], ['KB in all', 1], ['layout shift', 3],
    ['on to the next row, ms', 0], ['its layout shift', 3]];
  console.log(`| page | ${columns.map(([name]) => name).join(' | ')} |\n|---|${'---|'.repeat(columns.length)}`);
  for (const [at, path] of pages.entries()) {
    const rows = [];
    for (let run = 0; run < runs; run++) rows.push(await measure(path, pages[(at + 1) % pages.length], cookies));
    const cells = mediansOf(rows).map((one, column) => Number.isNaN(one) ? '' : one.toFixed(columns[column][1]));
    console.log(`| \`${path}\` | ${cells.join(' | ')} |`);
  }
  if (pages.includes(discussion)) {
    const rows = [];
    for (let run = 0; run < runs; run++) rows.push(await measureUse(cookies));
    const [first, again] = [0, 1].map(visit => mediansOf(rows.map(visits => visits[visit])).map(Math.round));
    const names = ['From readable to usable', 'From readable until the first press is answered', "A post's menu opens", 'Reply is ready',
      'Agree shows as pending'];
    console.log('\n| A discussion | first visit, ms | full cache, ms |\n|---|---|---|');
    for (const [at, name] of names.entries()) console.log(`| ${name} | ${first[at]} | ${again[at]} |`);
  }
} finally {
  ask('Browser.close');   // it may end without an answer
  await once(browser, 'exit');
  rmSync(profile, { recursive: true, force: true });
}
process.exit(0);
