/** Gives the worker of a page pushes, and resolves to the notifications that there are afterwards. */
export async function pusher(page) {
  const devtools = await page.context().newCDPSession(page);
  const registered = new Promise(resolve =>
    devtools.on(
      'ServiceWorker.workerRegistrationUpdated',
      ({ registrations }) => registrations[0] && resolve(registrations[0].registrationId),
    ),
  );
  await devtools.send('ServiceWorker.enable');
  const push = { origin: new URL(page.url()).origin, registrationId: await registered, data: '' };
  const [worker] = page.context().serviceWorkers();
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
