/**
 * The service worker: it caches the web client for offline use, shows pushes and stores their messages, sends the
 * outbox, and forwards media requests and other apps' shares to a tab. It never intercepts or caches API requests.
 */
import { filesCache, LOGIN_QUERY } from './base-url';
import { within } from './engine/base/environment';
import { browserEnvironment } from './engine/browser/environment';
import { base64 } from './engine/base/bytes';
import { isStorageFull, tolerate } from './engine/base/errors';
import { answerRange, isMediaUrl } from './media-range';
import { isShare, ShareInbox } from './share-target';
import { PushHandler } from './ui/widgets/notifications/push-handler';
import { SyncHandler, UNSENT_TAG } from './ui/widgets/notifications/sync-handler';
import { languages, preferred } from './ui/shared/texts';
import { errorSender } from './worker-errors';

/** The SHA-256 in base64 of each file of the web client, by path below the node's base URL. The build fills it in. */
declare const FILES: Readonly<Record<string, string>>;
/** The path of the large script that converts videos. */
declare const CONVERTER: string;

/**
 * The used part of the worker's global scope. It is declared here, because the worker types conflict with the DOM
 * types.
 */
interface Scope {
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  skipWaiting(): void;
  readonly registration: ServiceWorkerRegistration;
  readonly clients: {
    matchAll(kind: { type: 'window'; includeUncontrolled: boolean }): Promise<Client[]>;
    get(id: string): Promise<Client | undefined>;
    claim(): Promise<void>;
    openWindow(address: string): Promise<unknown>;
  };
}

/** A tab or window that runs the web client. */
interface Client {
  readonly url: string;
  readonly visibilityState: DocumentVisibilityState;
  focus(): Promise<Client>;
  postMessage(message: unknown): void;
}

interface WorkerEvent extends MessageEvent {
  readonly notification: Notification;
  readonly request: Request;
  readonly clientId: string;
  readonly lastChance: boolean;
  respondWith(response: Promise<Response>): void;
  waitUntil(work: Promise<unknown>): void;
}

const scope = globalThis as unknown as Scope;
const BASE = new URL('.', scope.registration.scope);
const CACHE = filesCache(BASE);
const PAGE = BASE.href;
const MANIFEST = `${PAGE}client/manifest.webmanifest`;
const HASHES = new Map(Object.entries(FILES).map(([path, hash]) => [PAGE + path, hash]));
/** The allowlist of cached response headers. No hash covers them, and another header could redirect the client. */
const HEADERS = /^(content-type|content-security-policy|permissions-policy|referrer-policy|x-content-type-options)$/;
const TIMEOUT_MS = 2_000;
/** How long a tap on a notification waits for the page to load. */
const TAP_TIMEOUT_MS = 25_000;
const otherLanguages = languages.filter(one => one !== preferred(navigator.languages));
/** Large files that most users never need, cached on first use. */
const CACHED_ON_USE = [CONVERTER, ...otherLanguages.flatMap(({ file }) => (file ? `client/${file}` : []))].map(
  path => new URL(path, BASE).href,
);

const env = browserEnvironment(errorSender(BASE, openPages));
/** Reports errors explicitly, since browsers swallow rejections of the promises that an event waits for. */
const report = tolerate(env);

addEventListener('error', event => {
  event.preventDefault();
  report(event.error);
});
addEventListener('unhandledrejection', event => {
  event.preventDefault();
  report(event.reason);
});

const withoutQuery = (url: string): string => url.replace(/[?#].*/, '');

const isCached = ({ method, mode, url }: Request): boolean =>
  method === 'GET' &&
  new URL(url).search !== LOGIN_QUERY &&
  HASHES.has(withoutQuery(url)) &&
  (mode === 'navigate') === (withoutQuery(url) === PAGE);

/** The cache key includes the hash, so that a waiting worker does not overwrite the files of the active one. */
const keyOf = (url: string): string => `${url}?${HASHES.get(url)}`;

/** Returns a copy of a response if its hash matches this build. */
async function verified(url: string, response: Response): Promise<Response | undefined> {
  const content = await response.clone().arrayBuffer();
  if (base64(new Uint8Array(await crypto.subtle.digest('SHA-256', content))) !== HASHES.get(url)) return undefined;
  return new Response(content, { headers: [...response.headers].filter(([name]) => HEADERS.test(name)) });
}

/** Reads and verifies a cached file. Any script that the node has ever served could have written to the cache. */
async function cached(url: string): Promise<Response | undefined> {
  const kept = await caches.match(keyOf(url), { cacheName: CACHE });
  return kept && verified(url, kept);
}

/** Whether a write has failed because the site's data was cleared meanwhile. */
const isCacheCleared = (e: unknown): boolean => e instanceof DOMException && e.name === 'NotFoundError';

/** Caches a response if its content is right and there is room. Returns whether the content is right. */
async function store(url: string, response: Response): Promise<boolean> {
  const copy = await verified(url, response);
  // Do not recreate the cache after a logout has deleted it.
  if (copy && (await caches.has(CACHE)))
    await (
      await caches.open(CACHE)
    )
      .put(keyOf(url), copy)
      .catch(e => isStorageFull(e) || isCacheCleared(e) || Promise.reject(e));
  return copy !== undefined;
}

/** Fetches a file from the node. It follows no redirect, so that a login page is not taken for the file. */
const fetchFile = (url: string, init?: RequestInit): Promise<Response> => fetch(url, { redirect: 'manual', ...init });

/** Fetches a file from the node, bypassing the HTTP cache, which may be poisoned too. */
async function download(url: string): Promise<Response> {
  const response = await fetchFile(url, { cache: 'reload' });
  await store(url, response);
  return response;
}

/**
 * The cached page, which matches the cached files. Only while a newer worker is waiting does it ask the node first, so
 * that a reload brings the new version.
 */
async function page(): Promise<Response> {
  const kept = await cached(PAGE);
  if (!kept) return download(PAGE);
  if (!scope.registration.waiting) return kept;
  const response = await fetchFile(PAGE, { cache: 'reload', signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(
    () => kept,
  );
  return response.ok ? response : kept;
}

const file = async (url: string): Promise<Response> => (await cached(url)) ?? download(url);

/** The manifest with the name that the web client has chosen for the installed app. */
async function manifest(name: string): Promise<Response> {
  const plain = await file(MANIFEST);
  if (!plain.ok) return plain;
  const named = JSON.stringify({ ...(await plain.json()), name, short_name: name });
  return new Response(named, { headers: { 'content-type': 'application/json' } });
}

/**
 * Caches the web client's files. The node also serves this script in place of any worker that another program has left
 * behind. Such a scope has no files, and the installation must succeed there, or the browser would keep the old worker.
 */
async function install(): Promise<void> {
  const add = async (url: string): Promise<void> => {
    if (!(await store(url, await fetchFile(url))) && !(await download(url)).ok) throw new Error('a file is missing');
  };
  try {
    await caches.open(CACHE);
    await Promise.all([...HASHES.keys()].filter(url => !CACHED_ON_USE.includes(url)).map(add));
  } catch (e) {
    if ((await fetchFile(MANIFEST)).status !== 404) throw e;
  }
}

scope.addEventListener('install', event => event.waitUntil(install()));

// Deletes the files of earlier versions: no page that needs them is open any more.
scope.addEventListener('activate', event =>
  event.waitUntil(
    caches
      .open(CACHE)
      .then(async cache => {
        for (const request of await cache.keys()) {
          if (request.url !== keyOf(withoutQuery(request.url))) await cache.delete(request);
        }
      })
      .catch(report),
  ),
);

scope.addEventListener('fetch', event => {
  const url = withoutQuery(event.request.url);
  const name = url === MANIFEST && new URL(event.request.url).searchParams.get('name');
  if (isCached(event.request)) event.respondWith(url === PAGE ? page() : name ? manifest(name) : file(url));
});

scope.addEventListener('fetch', event => {
  const { request, clientId } = event;
  if (isMediaUrl(request.url, BASE))
    event.respondWith(
      scope.clients
        .get(clientId)
        .then(page => answerRange(request, page))
        .catch(tolerate(env, Response.error())),
    );
});

scope.addEventListener('message', event => {
  if (event.data === 'claim') event.waitUntil(scope.clients.claim());
  if (event.data === 'update') scope.skipWaiting();
  // The page delays its first screen for this answer.
  if (event.data === 'ready') event.source?.postMessage({ chat: tap?.chat });
  if (event.data === 'tap received') tap?.received();
});

const inbox = new ShareInbox(BASE);

scope.addEventListener('fetch', event => {
  if (isShare(event.request, BASE)) event.respondWith(inbox.receive(event.request, until => event.waitUntil(until)));
});

scope.addEventListener('message', ({ data, ports }) => data?.share && ports[0]?.postMessage(inbox.take(data.share)));

/** The tabs that run this node's web client. The browser lists all tabs of the origin. */
async function openPages(): Promise<Client[]> {
  const tabs = await scope.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return tabs.filter(({ url }) => withoutQuery(url) === PAGE);
}

/** The last tap on a notification, until a page has acknowledged it. */
let tap: { readonly chat: string; readonly received: () => void } | undefined;

/**
 * Opens the conversation of a notification; the notification's tag is the chat id. On a cold start, iOS lists the window
 * before its page listens: https://bugs.webkit.org/show_bug.cgi?id=268797
 */
async function show(chat: string): Promise<void> {
  const received = new Promise<void>(resolve => (tap = { chat, received: resolve }));
  const own = tap;
  // A view of a single chat cannot open another one.
  const client = (await openPages()).find(({ url }) => !url.includes('#view='));
  client?.postMessage({ chat });
  // The system brings the app to the front even where the worker may not.
  await (client?.focus() ?? scope.clients.openWindow(PAGE)).catch(() => undefined);
  await within(env, TAP_TIMEOUT_MS, received);
  if (tap === own) tap = undefined;
}

const isVisible = async (): Promise<boolean> => (await openPages()).some(page => page.visibilityState === 'visible');
const pushes = new PushHandler(env, scope.registration, BASE, isVisible);

scope.addEventListener('notificationclick', event => {
  event.notification.close();
  const { tag } = event.notification;
  event.waitUntil(show(tag === pushes.generalTag ? '' : tag.replace(UNSENT_TAG, '')).catch(report));
});

scope.addEventListener('push', event => event.waitUntil(pushes.handle().catch(report)));

scope.addEventListener('pushsubscriptionchange', event =>
  event.waitUntil(pushes.resubscribe(scope.registration.pushManager).catch(report)),
);

const syncs = new SyncHandler(env, scope.registration, BASE, isVisible);

scope.addEventListener('sync', event => event.waitUntil(syncs.handle(event.lastChance)));

// A closing tab hands over its outbox. The browser does not retry this event, and the handler reports its own errors.
scope.addEventListener('message', event => {
  if (event.data === 'send') event.waitUntil(syncs.handle(true).catch(() => undefined));
});
