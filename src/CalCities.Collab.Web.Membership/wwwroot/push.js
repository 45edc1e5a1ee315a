// Turns notifications on: asks the browser for a subscription, and sends the form with it.
const form = document.getElementById('subscribe'), problem = form.querySelector('[role="alert"]');

async function subscribe() {
  if (!('PushManager' in window)) return 'This browser can’t show notifications. On an iPhone, add the hub to the Home Screen first.';
  if (await Notification.requestPermission() !== 'granted') {
    return 'This browser blocks notifications from the hub. Allow them in its settings for this site, then press again.';
  }
  await navigator.serviceWorker.register(`/push-worker.js?key=${form.dataset.key}`);
  const { pushManager } = await navigator.serviceWorker.ready;
  // One that is there may be another member's, who used this browser before.
  await (await pushManager.getSubscription())?.unsubscribe();
  const { endpoint, keys } = (await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: form.dataset.key })).toJSON();
  for (const [name, value] of Object.entries({ endpoint, key: keys.p256dh, secret: keys.auth })) form.elements[name].value = value;
  form.submit();
}

form.addEventListener('submit', async event => {
  event.preventDefault();
  const why = await subscribe().catch(() => 'This browser could not reach its notification service. Try again, outside a private window.');
  [problem.textContent, problem.hidden] = [why ?? '', !why];
});
