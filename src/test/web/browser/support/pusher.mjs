/** Runs in the page, in place of the browser's link to its maker. An endpoint names the key that may use it. */
export function usePushService(host) {
  if (!globalThis.PushManager) return;
  PushManager.prototype.getSubscription = async () => {
    if (!localStorage.subscription) return null;
    const { key, id } = JSON.parse(localStorage.subscription);
    return {
      endpoint: `https://${host}/${key.join('.')}/${id}`,
      options: { applicationServerKey: Uint8Array.from(key).buffer },
      unsubscribe: async () => delete localStorage.subscription,
    };
  };
  PushManager.prototype.subscribe = function ({ applicationServerKey }) {
    localStorage.subscription = JSON.stringify({ key: [...applicationServerKey], id: crypto.randomUUID() });
    return this.getSubscription();
  };
}

/** Returns the service worker, and starts it if the browser has only just been launched. */
async function runningWorker(page, scopeURL) {
  const context = page.context();
  const devtools = await context.newCDPSession(page);
  await devtools.send('ServiceWorker.enable');
  await devtools.send('ServiceWorker.startWorker', { scopeURL });
  return context.serviceWorkers()[0] ?? context.waitForEvent('serviceworker');
}

/** Taps the notification with a tag, while no page is open. Only a real tap may open a window, so the caller does that. */
export async function tapNotification(page, scopeURL, tag) {
  const worker = await runningWorker(page, scopeURL);
  await worker.evaluate(async tag => {
    const opened = new Promise(resolve => (self.clients.openWindow = async () => resolve()));
    const notification = { tag, close() {} };
    self.dispatchEvent(Object.assign(new Event('notificationclick'), { notification, waitUntil() {} }));
    await opened;
  }, tag);
}

/** Gives the worker of a page pushes, and resolves to the notifications that there are afterwards. */
export async function pusher(page, scopeURL = new URL('.', page.url()).href) {
  const devtools = await page.context().newCDPSession(page);
  const registered = new Promise(resolve =>
    devtools.on(
      'ServiceWorker.workerRegistrationUpdated',
      ({ registrations }) => registrations[0] && resolve(registrations[0].registrationId),
    ),
  );
  await devtools.send('ServiceWorker.enable');
  const push = { origin: new URL(scopeURL).origin, registrationId: await registered, data: '' };
  const worker = await runningWorker(page, scopeURL);
  await worker.evaluate(() => {
    const { waitUntil } = ExtendableEvent.prototype;
    ExtendableEvent.prototype.waitUntil = function (work) {
      if (this.type === 'push') self.handled = work;
      waitUntil.call(this, work);
    };
  });
  return async () => {
    await worker.evaluate(() => void (self.handled = undefined));
    await devtools.send('ServiceWorker.deliverPushMessage', push);
    return worker.evaluate(async () => {
      while (!self.handled) await new Promise(resolve => setTimeout(resolve, 20));
      await self.handled;
      return (await self.registration.getNotifications()).map(({ title, body, silent }) => ({
        title,
        body,
        silent: silent === true,
      }));
    });
  };
}
