// Shows the hub's pushes. It answers no request and stores no page, so nothing of a member's stays on the device.
addEventListener('install', () => skipWaiting());

addEventListener('push', event => {
  const { title, body, address } = event.data.json();
  event.waitUntil(registration.showNotification(title, { body, data: address, icon: '/mark-192.png' }));
});

// A browser replaces a subscription now and then. Not all of them say what the old one's key was, so the worker's address holds it.
async function renew({ newSubscription, oldSubscription }) {
  const applicationServerKey = oldSubscription?.options.applicationServerKey ?? new URLSearchParams(location.search).get('key');
  const subscription = newSubscription ?? await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  const { endpoint, keys } = subscription.toJSON();
  const body = JSON.stringify({ endpoint, key: keys.p256dh, secret: keys.auth });
  await fetch('/me/devices/renew', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
}

addEventListener('pushsubscriptionchange', event => event.waitUntil(renew(event)));

addEventListener('notificationclick', event => {
  event.notification.close();
  event.waitUntil(clients.openWindow(event.notification.data));
});
