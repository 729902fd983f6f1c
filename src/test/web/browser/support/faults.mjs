// Injects the faults that phones are known to have into Chromium.
//
//   const page = await withFaults(await openPage(browser, 'about:blank'));
//   await page.goto(address);
//   await suspend(page);
//   await resume(page);

/** Runs in a page before its own scripts. What a reload must not heal is kept in the local storage. */
function installFaults() {
  if (location.protocol === 'about:') return;
  const faults = (window.faults = { isHidden: false, aheadMs: 0, silenced: 0, databases: [], transactions: 0 });

  const { now } = Date;
  Date.now = () => now() + faults.aheadMs;
  Object.defineProperty(document, 'hidden', { get: () => faults.isHidden });
  Object.defineProperty(document, 'visibilityState', { get: () => (faults.isHidden ? 'hidden' : 'visible') });

  const { setTimeout, fetch } = window;
  window.setTimeout = (action, ms, ...more) =>
    setTimeout(() => (faults.hasNoTimeouts && ms >= 5_000) || action(...more), ms);

  window.fetch = async (url, init) => {
    if (faults.hangs && init?.signal) {
      faults.hung = [...(faults.hung ?? []), String(url)];
      await new Promise((_, reject) => init.signal.addEventListener('abort', () => reject(init.signal.reason)));
    }
    const { silenced } = faults;
    const response = await fetch(url, init);
    if (!response.headers.get('content-type')?.includes('event-stream')) return response;
    const transform = (chunk, output) => void (silenced === faults.silenced && output.enqueue(chunk));
    return new Response(response.body.pipeThrough(new TransformStream({ transform })), response);
  };

  const { open } = IDBFactory.prototype;
  IDBFactory.prototype.open = function (...args) {
    if (faults.refusesDatabase) throw new DOMException('Connection to Indexed Database server lost', 'UnknownError');
    const request = open.apply(this, args);
    request.addEventListener('success', () => faults.databases.push(request.result));
    return request;
  };
  const { transaction } = IDBDatabase.prototype;
  IDBDatabase.prototype.transaction = function (...args) {
    const started = transaction.apply(this, args);
    faults.transactions++;
    for (const end of ['complete', 'abort']) started.addEventListener(end, () => faults.transactions--);
    return started;
  };

  const { arrayBuffer } = Blob.prototype;
  Blob.prototype.arrayBuffer = function () {
    if (!(localStorage.failingReads > 0)) return arrayBuffer.call(this);
    localStorage.failingReads--;
    return Promise.reject(new DOMException('The object can not be found here.', 'NotFoundError'));
  };
}

/** Prepares the pages that a profile loads from now on. */
export async function withFaults(page) {
  await page.context().addInitScript(installFaults);
  return page;
}

/** From now on no timer of five seconds or more fires, so a test that passes has needed no timeout. */
export const disableTimeouts = page => page.evaluate(() => void (window.faults.hasNoTimeouts = true));

/** The open streams deliver nothing more, and report no error. */
export const silenceStreams = page => page.evaluate(() => void window.faults.silenced++);

/** The requests that begin from now on get no response. */
export const hangRequests = page => page.evaluate(() => void (window.faults.hangs = true));

export const hasHungRequest = (page, part) =>
  page.waitForFunction(part => window.faults.hung?.some(url => url.includes(part)), part);

/** Hides the page as iOS does: its streams die silently. */
export async function suspend(page) {
  await page.evaluate(() => {
    window.faults.isHidden = true;
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  });
  await silenceStreams(page);
}

/** Shows the page again, five seconds later on its clock. New requests work. */
export const resume = page =>
  page.evaluate(() => {
    Object.assign(window.faults, { isHidden: false, hangs: false, aheadMs: window.faults.aheadMs + 5_000 });
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  });

/**
 * Closes the page's connections to IndexedDB.
 * @param announce whether the page gets the event for that
 * @param untilReload whether opening a new connection fails too
 */
export const dropDatabase = (page, { announce = false, untilReload = false } = {}) =>
  page.evaluate(
    ([announce, untilReload]) => {
      window.faults.refusesDatabase = untilReload;
      for (const database of window.faults.databases.splice(0)) {
        database.close();
        if (announce) database.dispatchEvent(new Event('close'));
      }
    },
    [announce, untilReload],
  );

/** Blocks the page's writes to IndexedDB until it is reloaded, as a slow disk does. */
export const stallWrites = page =>
  page.evaluate(() => {
    const database = window.faults.databases.at(-1);
    const [name] = database.objectStoreNames;
    const store = database.transaction(database.objectStoreNames, 'readwrite').objectStore(name);
    const keepOpen = () => (store.count().onsuccess = keepOpen);
    keepOpen();
  });

/** So many reads of Blobs fail, also after a reload. */
export const failBlobReads = (page, count) => page.evaluate(count => void (localStorage.failingReads = count), count);

/** Stops a tab's scripts without any event, as Safari does. It keeps its locks. Returns a function that wakes it. */
export async function stopScripts(page) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Debugger.enable');
  const stopped = new Promise(resolve => devtools.once('Debugger.paused', resolve));
  // Safari aborts the transactions of such a tab, whereas in Chromium they would block the other tabs.
  const expression = '(function stop() { if (faults.transactions > 0) setTimeout(stop, 20); else debugger; })()';
  const running = devtools.send('Runtime.evaluate', { expression });
  await stopped;
  return () => Promise.all([devtools.send('Debugger.resume'), running]);
}

/** An init script: the page lacks what came after iOS 16.4, as far as that can be taken away. */
export function asIos16() {
  delete URL.canParse;
  delete URL.parse;
  delete AbortSignal.any;
  delete Response.json;
  delete Promise.withResolvers;
  delete Object.groupBy;
  delete Map.groupBy;
}
