// Keeps a page without a circuit up to date. The hub sends the parts that have changed as HTML, and a heartbeat every five seconds.
//   data-into="id"      on a part that comes and goes: the list that it belongs in
//   data-says="words"   on a part: each line of the words is announced when it is new
//   data-copy-of="id"   on a personal element: it repeats the text of that shared one
//   data-while-live     on words that are true only while the page is connected
import { parse, update } from './patch.js';

const watch = document.getElementById('watch'), problem = watch.firstElementChild, said = document.getElementById('said');
const longestSilence = 12_000;
const problems = {
  lost: 'Connection lost, so this page may be out of date. Reconnecting …',
  behind: 'The hub can’t reach its records, so this page may be out of date. It will catch up by itself.',
  full: 'This page is not live, because too many are open. Close some of your other tabs, and it will connect.',
};

let fading;
export function say(words, stays) {
  clearTimeout(fading);
  if (said.textContent !== words) said.textContent = words;
  if (!stays) fading = setTimeout(() => { said.textContent = ''; }, 8000);
}

// An announcement stays for a while, or the next one would replace it before a screen reader has taken it.
const news = [], shortestStay = 3000;
let isHolding = false;
function sayNews() {
  isHolding = news.length > 0;
  if (!isHolding) return;
  say(news.splice(0).join(' '));
  setTimeout(sayNews, shortestStay);
}

/** @param {string} now @param {string} before */
function announce(now = '', before = '') {
  const known = before.split('\n');
  for (const line of now.split('\n').filter(Boolean)) {
    if (known.includes(line)) known.splice(known.indexOf(line), 1);
    else news.push(line);
  }
  if (!isHolding) sayNews();
}

function setState(state) {
  const words = problems[state] ?? '';
  if (problem.textContent !== words) [problem.textContent, problem.hidden] = [words, !words];
  document.body.toggleAttribute('data-listening', !words);
  for (const claim of document.querySelectorAll('.chip.live, [data-while-live]')) claim.toggleAttribute('hidden', !!words);
}

// A shared part may have been rendered long before it is sent, so its clocks are set by the hub's present time.
let hubIsAheadBy = 0;
function show(id, html) {
  const shown = document.getElementById(id);
  if (html === null) return shown?.remove();
  const sent = parse(html);
  for (const clock of sent.querySelectorAll('count-down')) clock.setAttribute('now', new Date(Date.now() + hubIsAheadBy).toISOString());
  announce(sent.dataset.says, shown?.dataset.says);
  if (shown) update(shown, sent, ['open', 'aria-pressed']);
  else document.getElementById(sent.dataset.into)?.append(sent);
}

function patch({ isWhole, parts }) {
  if (isWhole) for (const part of document.querySelectorAll('[data-into]')) if (!(part.id in parts)) part.remove();
  for (const [id, html] of Object.entries(parts)) show(id, html);
  for (const copy of document.querySelectorAll('[data-copy-of]')) {
    const words = document.getElementById(copy.dataset.copyOf)?.textContent ?? '';
    if (copy.textContent !== words) copy.textContent = words;
  }
}

let events, timer;
function stop() {
  events?.close();
  clearTimeout(timer);
}

// Jitter: a hall that lost one host doesn't return in the same instant.
function retry(state) {
  stop();
  setState(state);
  timer = setTimeout(connect, 1000 + Math.random() * 4000);
}

function expectMore() {
  clearTimeout(timer);
  timer = setTimeout(retry, longestSilence, 'lost');
}

function connect() {
  stop();
  if (document.hidden && !('stays' in watch.dataset)) return;
  let state = 'live';
  events = new EventSource(watch.dataset.events);
  const on = (name, take) => events.addEventListener(name, ({ data }) => { expectMore(); take(data); });
  on('time', now => { hubIsAheadBy = Date.parse(now) - Date.now(); });
  on('message', data => { patch(JSON.parse(data)); setState(state); });
  on('beat', now => setState(state = now));
  on('full', () => retry('full'));
  on('reload', () => { stop(); location.reload(); });
  for (const name of ['again', 'error']) on(name, () => retry('lost'));
  expectMore();
}

if (!('stays' in watch.dataset)) document.addEventListener('visibilitychange', connect);
addEventListener('pagehide', stop);
addEventListener('pageshow', ({ persisted }) => { if (persisted) connect(); });
connect();
