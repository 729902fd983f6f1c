/** The service worker: it caches the page and its files for offline use. It never intercepts or caches API requests. */
declare const FILES: readonly string[];

/** The used part of the worker's global scope. It is declared here, because the worker types conflict with the DOM types. */
interface Scope {
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  skipWaiting(): void;
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    matchAll(kind: { type: 'window'; includeUncontrolled: boolean }): Promise<Client[]>;
    openWindow(address: string): Promise<unknown>;
  };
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
const TIMEOUT_MS = 2_000;

const isKept = ({ method, mode, url }: Request): boolean => {
  const { origin, pathname } = new URL(url);
  return (
    method === 'GET' &&
    origin === location.origin &&
    (FILES.includes(pathname) || (mode === 'navigate' && pathname === PAGE))
  );
};

/** Fetches the page from the node; falls back to the cached page, which matches the cached files. */
async function page(): Promise<Response> {
  const kept = await caches.match(PAGE, { ignoreVary: true });
  try {
    const response = await fetch(PAGE, kept ? { signal: AbortSignal.timeout(TIMEOUT_MS) } : {});
    return response.ok ? response : (kept ?? response);
  } catch (e) {
    if (kept) return kept;
    throw e;
  }
}

async function file(request: Request): Promise<Response> {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}

scope.addEventListener('install', event =>
  event.waitUntil(caches.open(CACHE).then(cache => cache.addAll([PAGE, ...FILES]))),
);

// Deletes the files of earlier versions: no page that needs them is open any more.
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
  if (event.data === 'ready' && chatToOpen) {
    event.source?.postMessage({ chat: chatToOpen });
    chatToOpen = undefined;
  }
});

/** The conversation to show once the new page has loaded. */
let chatToOpen: string | undefined;

/** Opens the conversation of a notification; the notification's tag is the chat id. */
async function show(chat: string): Promise<void> {
  const [client] = await scope.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (client) {
    client.postMessage({ chat });
    await client.focus();
  } else {
    chatToOpen = chat;
    await scope.clients.openWindow(PAGE);
  }
}

scope.addEventListener('notificationclick', event => {
  event.notification.close();
  const { tag } = event.notification;
  event.waitUntil(show(tag === SOMETHING_NEW ? '' : tag));
});

/** The tag of the push notification, which belongs to no conversation. */
const SOMETHING_NEW = 'new';

/** Shows a generic notification, since only the page can read the sender and the text. */
async function announce(): Promise<void> {
  const pages = await scope.clients.matchAll({ type: 'window', includeUncontrolled: true });
  if (pages.some(({ visibilityState }) => visibilityState === 'visible')) return;
  const title = await caches.match('/notification');
  // Replaces the previous notification, and alerts the user again.
  const options = { tag: SOMETHING_NEW, renotify: true };
  await scope.registration.showNotification(title ? await title.text() : 'New messages', options);
}

scope.addEventListener('push', event => event.waitUntil(announce()));
