/**
 * The node's base URL is that of the web client, such as `https://example.org/` or `https://example.org/chat/`. Every
 * URL that the client uses is relative to it. Signatures cover the path without that prefix, as the node sees it.
 */

/** The base URL of the node that has served the web client. */
export const pageBase = (): URL => new URL('.', location.href);

/**
 * The name of a database, cache, lock or channel for this node. A browser has one set of names for a whole origin, and
 * an origin may have several nodes.
 */
export const scopedName = (name: string, { pathname }: URL): string =>
  pathname === '/' ? name : `${name}:${pathname}`;

/** The name of the offline cache for the web client's assets. */
export const filesCache = (base: URL): string => scopedName('parley', base);

/** The name of the cache with the data that the service worker needs for a push, even if the database is locked. */
export const pushCache = (base: URL): string => scopedName('notification', base);

/** The key of the user's language in the push cache. It is a relative URL, which tabs and the worker resolve alike. */
export const LANGUAGE_KEY = 'language';

/** The pictures of a notification: one beside its text, and one for the status bar. */
export const notificationIcons = ({ href }: URL) => ({
  icon: `${href}client/icon-192.png`,
  badge: `${href}client/icon-badge.png`,
});

/** The query of a navigation that bypasses the service worker's cache, so that it reaches a login handler. */
export const LOGIN_QUERY = '?login';
