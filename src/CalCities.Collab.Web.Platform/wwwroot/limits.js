// Says on the form itself what is too large, before anything is sent, so that nothing typed is lost.

const megabyte = 1024 * 1024;
const maxText = 10 * megabyte;   // FormLimits.MaxText
const count = number => number.toLocaleString('en-US');
let note, noted;

function say(field, text) {
  note?.remove();
  note = Object.assign(document.createElement('p'), { className: 'refusal', role: 'alert', textContent: text });
  noted = field;
  field.after(note);
}

/**
 * Adds a sentence to what is said below a field, until the next thing is typed there.
 * @param {HTMLElement} field
 * @param {string} text
 */
export function sayAlso(field, text) {
  say(field, noted === field && note.isConnected ? `${note.textContent} ${text}` : text);
}

function unsay(field) {
  if (noted === field) note.remove();
}

// Files that are too large, each or together, are taken out of the form again.
addEventListener('change', ({ target: field }) => {
  const files = [...field.files ?? []], { maxBytes, maxTotal, limit } = field.dataset ?? {};
  if (!files.length || !maxBytes) return;
  const file = files.find(one => one.size > Number(maxBytes));
  if (file)
    say(field, `“${file.name}” has ${count(Math.ceil(file.size / megabyte))} MB, and the limit is ${limit}. Choose a smaller file.`);
  else if (files.reduce((sum, one) => sum + one.size, megabyte) > Number(maxTotal))
    say(field, `Together these files have more than ${count(Number(maxTotal) / megabyte - 1)} MB. Upload a few at a time.`);
  else return unsay(field);
  field.value = '';
}, true);

// A browser cuts what is pasted or dropped at the field's maxlength without a word.
addEventListener('beforeinput', ({ target: field, data, dataTransfer, isComposing }) => {
  if (isComposing) return;
  const added = (data ?? dataTransfer?.getData('text/plain') ?? '').replaceAll('\r\n', '\n');
  const kept = field.value?.length - (field.selectionEnd - field.selectionStart);
  const cut = field.maxLength > 0 && added ? kept + added.trimEnd().length - field.maxLength : 0;
  if (cut <= 0) return unsay(field);
  const lost = cut === 1 ? 'The last one was' : `The last ${count(cut)} were`;
  say(field, `This field takes up to ${count(field.maxLength)} characters. ${lost} left out.`);
}, true);

// Less text than this reaches its page, which names its own limit.
addEventListener('submit', event => {
  const texts = [...event.target.elements].filter(field => field.name && field.type !== 'file');
  const size = new URLSearchParams(texts.map(field => [field.name, field.value])).toString().length;
  if (event.target.getAttribute('method') !== 'post' || size <= maxText) return note?.remove();
  event.preventDefault();
  event.stopImmediatePropagation();
  const longest = texts.reduce((one, other) => other.value.length > one.value.length ? other : one);
  say(longest, `This text is too long to send: a form takes up to ${maxText / megabyte} MB. Shorten it, then send it again.`);
  longest.focus();
}, true);
