import { effect, untracked } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { LANGUAGE_KEY, pageBase, pushCache } from '../../base-url';
import type { ChatId, Parley } from '../../model';
import { useParley } from '../shared/context';
import { reportUnexpected } from '../shared/errors';
import { go, route } from '../shared/route';
import { language } from '../shared/texts';
import { closeAllNotifications, closeNotification } from './notify';
import { canPush } from './permission';

/** The tab's side of the service worker's notifications. */
export function useNotifications(): void {
  const parley = useParley();
  useEffect(() => language.subscribe(storeLanguageForWorker), []);
  useEffect(closeWhenVisible, []);
  useEffect(() => closeWhenRead(parley), []);
  useEffect(() => openPressedChats(parley), []);
}

/** Caches the language for the service worker, which cannot read the settings of a locked database. */
function storeLanguageForWorker(code: string): void {
  if (!canPush()) return;
  caches
    .open(pushCache(pageBase()))
    .then(cache => cache.put(LANGUAGE_KEY, new Response(code)))
    // If caching fails, the service worker uses the browser's language.
    .catch(() => undefined);
}

function closeWhenVisible(): () => void {
  const close = (): void => {
    if (document.visibilityState === 'visible') closeAllNotifications().catch(reportUnexpected);
  };
  close();
  document.addEventListener('visibilitychange', close);
  return () => document.removeEventListener('visibilitychange', close);
}

function closeWhenRead({ conversations }: Parley): () => void {
  let before = new Set<ChatId>();
  return conversations.subscribe(all => {
    const unread = new Set(all.filter(chat => chat.unread > 0).map(({ id }) => id));
    for (const id of before) if (!unread.has(id)) closeNotification(id).catch(reportUnexpected);
    before = unread;
  });
}

/**
 * Opens the chat of a clicked notification. A new chat opens once it is fetched, unless the user has navigated away.
 */
function openPressedChats({ conversations, archived }: Parley): () => void {
  let stopWaiting = (): void => undefined;
  const pressed = ({ data }: MessageEvent): void => {
    if (typeof data?.chat !== 'string') return;
    stopWaiting();
    if (!data.chat) return go({ at: 'list' });
    const from = route.peek();
    let isDone = false;
    stopWaiting = effect(() => {
      if (isDone || route.peek() !== from) return;
      isDone = [...conversations.value, ...archived.value].some(({ id }) => id === data.chat);
      if (isDone) untracked(() => go({ at: 'chat', chat: data.chat }));
    });
  };
  navigator.serviceWorker?.addEventListener('message', pressed);
  // Signal readiness to the service worker, in case a notification click has opened this tab.
  navigator.serviceWorker?.controller?.postMessage('ready');
  return () => {
    stopWaiting();
    navigator.serviceWorker?.removeEventListener('message', pressed);
  };
}
