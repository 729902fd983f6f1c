/**
 * The node's base URL is the URL of the page, such as `https://example.org/` or `https://example.org/chat/`. Every URL
 * that the page uses is relative to it. Signatures cover the path without that prefix, as the node sees it.
 */

/** The base URL of the node that has served this page. */
export const pageBase = (): URL => new URL('.', location.href);

/**
 * The name of a database, cache, lock or channel for this node. A browser has one set of names for a whole origin, and
 * an origin may have several nodes.
 */
export const scopedName = (name: string, { pathname }: URL): string =>
  pathname === '/' ? name : `${name}:${pathname}`;

/** The cache with the page and its files. */
export const filesCache = (base: URL): string => scopedName('parley', base);

/** The cache in which the service worker finds what it must know for a push, also if the database is locked. */
export const pushCache = (base: URL): string => scopedName('notification', base);

/** The key of the user's language in that cache. It is relative, so the page and the worker resolve it alike. */
export const LANGUAGE_KEY = 'language';

/** The pictures of a notification: one beside its text, and one for the status bar. */
export const notificationIcons = ({ href }: URL) => ({
  icon: `${href}client/icon-192.png`,
  badge: `${href}client/icon-badge.png`,
});
