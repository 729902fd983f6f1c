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

/** The page's part in the notifications of the service worker. */
export function useNotifications(): void {
  const parley = useParley();
  useEffect(() => language.subscribe(storeLanguageForWorker), []);
  useEffect(closeWhenVisible, []);
  useEffect(() => closeWhenRead(parley), []);
  useEffect(() => openPressedChats(parley), []);
}

/** With a passphrase, the worker cannot read the settings. */
function storeLanguageForWorker(code: string): void {
  if (!canPush()) return;
  caches
    .open(pushCache(pageBase()))
    .then(cache => cache.put(LANGUAGE_KEY, new Response(code)))
    // The worker then uses the browser's language.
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

/** The page may have yet to fetch a new chat. It opens then, unless the user has gone elsewhere. */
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
  // A notification may have opened this page.
  navigator.serviceWorker?.controller?.postMessage('ready');
  return () => {
    stopWaiting();
    navigator.serviceWorker?.removeEventListener('message', pressed);
  };
}
