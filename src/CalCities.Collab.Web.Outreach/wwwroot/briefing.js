// A briefing's room: presses go to the hub without leaving the page.
import { say } from './watch.js';

const { room } = document.getElementById('acts').dataset;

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
