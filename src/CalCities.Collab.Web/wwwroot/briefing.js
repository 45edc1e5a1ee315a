// A briefing's room. The hub sends the parts that have changed as HTML; presses go back without leaving the page.
const { room } = document.getElementById('acts').dataset;
const said = document.getElementById('said');
const lost = 'Connection lost. Reconnecting …';

let fading;
function say(words, stays) {
  clearTimeout(fading);
  if (said.textContent !== words) said.textContent = words;
  if (!stays) fading = setTimeout(() => { said.textContent = ''; }, 8000);
}

// Changes a part in place, so that the focus, typed text, what is unfolded and one's own marks stay.
function update(shown, sent) {
  if (shown.nodeName !== sent.nodeName) return shown.replaceWith(sent);
  if (shown.nodeType !== Node.ELEMENT_NODE) {
    if (shown.data !== sent.data) shown.data = sent.data;
    return;
  }
  for (const name of new Set([...shown.getAttributeNames(), ...sent.getAttributeNames()])) {
    if (name === 'open' || name === 'aria-pressed' || shown.getAttribute(name) === sent.getAttribute(name)) continue;
    if (sent.hasAttribute(name)) shown.setAttribute(name, sent.getAttribute(name));
    else shown.removeAttribute(name);
  }
  const [before, now] = [[...shown.childNodes], [...sent.childNodes]];
  now.forEach((child, at) => before[at] ? update(before[at], child) : shown.append(child));
  for (const gone of before.slice(now.length)) gone.remove();
}

function show(id, html) {
  const shown = document.getElementById(id);
  if (html === null) return shown?.remove();
  const sent = Object.assign(document.createElement('template'), { innerHTML: html }).content.firstElementChild;
  if (sent.dataset.says && !shown?.dataset.says) say(sent.dataset.says);
  if (shown) update(shown, sent);
  else document.getElementById(id.startsWith('question') ? 'questions' : 'polls').append(sent);
}

function listen() {
  const news = new EventSource(`${room}/events`);
  news.onmessage = ({ data }) => {
    const { isWhole, parts } = JSON.parse(data);
    if (isWhole) for (const part of document.querySelectorAll('#questions > *, #polls > .draft')) if (!(part.id in parts)) part.remove();
    if (said.textContent === lost) say('');
    for (const [id, html] of Object.entries(parts)) show(id, html);
    document.body.dataset.listening = '';
  };
  const again = pause => { news.close(); setTimeout(listen, pause); };
  news.addEventListener('again', () => again(0));
  news.addEventListener('reload', () => { news.close(); location.reload(); });
  news.onerror = () => { say(lost, true); again(1000 + Math.random() * 4000); };
}
listen();

// One after another: the last answer pressed is the one that counts.
let sending = Promise.resolve();
document.addEventListener('submit', event => {
  const { target: form, submitter: button } = event;
  if (button?.name !== 'do') return;
  event.preventDefault();
  const body = new URLSearchParams(new FormData(form, button));
  if (form.id === 'acts') body.set('form-id', newId());
  sending = sending.then(() => send(form, button, body));
});

const newId = () => crypto.getRandomValues(new Uint32Array(3)).join('-');

async function send(form, button, body) {
  const answer = await fetch(`${room}/acts`, { method: 'POST', body, signal: AbortSignal.timeout(40000) }).catch(() => null);
  if (answer?.status === 409) return say(await answer.text());
  if (!answer?.ok) return say('That may not have gone through. Press again, or reload the page: it won’t count twice.', true);
  say(form.dataset.done ?? 'Saved.');
  if (button.hasAttribute('aria-pressed')) {
    for (const other of button.parentElement.querySelectorAll('[aria-pressed]')) other.setAttribute('aria-pressed', other === button);
  }
  if (form.id === 'acts') return;
  form.reset();
  form.elements['form-id'].value = newId();
}
