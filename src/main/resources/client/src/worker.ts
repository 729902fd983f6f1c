/**
 * The service worker: it keeps the page and its files, so that both are there without a connection. It never touches the API,
 * and never keeps an answer of it.
 */
declare const FILES: readonly string[];

/** The part of the worker's global scope that is used here: its types exclude those of pages. */
interface Scope {
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  skipWaiting(): void;
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { matchAll(kind: { type: 'window'; includeUncontrolled: boolean }): Promise<Client[]>; openWindow(address: string): Promise<unknown> };
}

/** A tab or window with the page. */
interface Client {
  readonly visibilityState: DocumentVisibilityState;
  focus(): Promise<Client>;
  postMessage(message: unknown): void;
}

interface WorkerEvent extends MessageEvent {
  readonly notification: Notification;
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
  waitUntil(work: Promise<unknown>): void;
}

const scope = globalThis as unknown as Scope;
const CACHE = 'parley';
const PAGE = '/';
const PATIENCE_MS = 2_000;

const isKept = ({ method, mode, url }: Request): boolean => {
  const { origin, pathname } = new URL(url);
  return method === 'GET' && origin === location.origin && (FILES.includes(pathname) || (mode === 'navigate' && pathname === PAGE));
};

/** The page as the node has it now, or as it was kept together with its files. */
async function page(): Promise<Response> {
  const kept = await caches.match(PAGE, { ignoreVary: true });
  try {
    const response = await fetch(PAGE, kept ? { signal: AbortSignal.timeout(PATIENCE_MS) } : {});
    return response.ok ? response : (kept ?? response);
  } catch (e) {
    if (kept) return kept;
    throw e;
  }
}

async function file(request: Request): Promise<Response> {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}

scope.addEventListener('install', event => event.waitUntil(caches.open(CACHE).then(cache => cache.addAll([PAGE, ...FILES]))));

// No page of an earlier version is open any more.
scope.addEventListener('activate', event =>
  event.waitUntil(
    caches.open(CACHE).then(async cache => {
      for (const request of await cache.keys()) {
        if (![PAGE, ...FILES].includes(new URL(request.url).pathname)) await cache.delete(request);
      }
    }),
  ),
);

scope.addEventListener('fetch', event => {
  if (isKept(event.request)) event.respondWith(event.request.mode === 'navigate' ? page() : file(event.request));
});

scope.addEventListener('message', event => {
  if (event.data === 'update') scope.skipWaiting();
  if (event.data === 'ready' && wanted) {
    event.source?.postMessage({ chat: wanted });
    wanted = undefined;
  }
});

/** The conversation that a page shall show which is being opened. */
let wanted: string | undefined;

/** The page opens the conversation that a notification is about; its tag is the id. */
async function show(chat: string): Promise<void> {
  const [client] = await scope.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (client) {
    client.postMessage({ chat });
    await client.focus();
  } else {
    wanted = chat;
    await scope.clients.openWindow(PAGE);
  }
}

scope.addEventListener('notificationclick', event => {
  event.notification.close();
  const { tag } = event.notification;
  event.waitUntil(show(tag === SOMETHING_NEW ? '' : tag));
});

/** The tag of the notification that is about no conversation. */
const SOMETHING_NEW = 'new';

/** Says that there is something new: from whom and what, only the page can read. */
async function announce(): Promise<void> {
  const pages = await scope.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (pages.some(({ visibilityState }) => visibilityState === 'visible')) return;
  const title = await caches.match('/notification');
  // It replaces the last one, and sounds again.
  const options = { tag: SOMETHING_NEW, renotify: true };
  await scope.registration.showNotification(title ? await title.text() : 'New messages', options);
}

scope.addEventListener('push', event => event.waitUntil(announce()));
