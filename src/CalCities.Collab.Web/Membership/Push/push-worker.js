// Shows the hub's pushes. It answers no request and stores no page, so nothing of a member's stays on the device.
addEventListener('install', () => skipWaiting());

addEventListener('push', event => {
  const { title, body, address } = event.data.json();
  event.waitUntil(registration.showNotification(title, { body, data: address, icon: '/mark-192.png' }));
});

addEventListener('notificationclick', event => {
  event.notification.close();
  event.waitUntil(clients.openWindow(event.notification.data));
});
