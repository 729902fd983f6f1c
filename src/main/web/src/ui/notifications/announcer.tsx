import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { notificationIcons, pageBase, TITLE_KEY, titleCache } from '../../base-url';
import type { Arrival, ChatId, Parley } from '../../model';
import { useParley } from '../shared/context';
import { nameOf, titleOf } from '../shared/person';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { line } from '../shared/descriptions';
import { canPush } from './permission';
import { useNotificationOffer } from './use-offer';

/** On phones the service worker must show notifications, and open the conversation when one is pressed. */
async function showNotification(title: string, body: string, chat: ChatId): Promise<void> {
  const worker = await navigator.serviceWorker?.getRegistration();
  // `renotify` alerts again when it replaces the chat's previous notification.
  const options = { body, tag: chat, renotify: true, ...notificationIcons(pageBase()) };
  if (worker?.scope === pageBase().href) return worker.showNotification(title, options);
  const notification = new Notification(title, options);
  notification.onclick = () => {
    window.focus();
    go({ at: 'chat', chat });
    notification.close();
  };
}

/**
 * Shows a system notification while the page is in the background: the chat's name, and the text only if the user wants
 * it.
 */
function notify(parley: Parley, { chat, message }: Arrival): void {
  const { notify: wanted, notifyWithText } = parley.settings.value;
  if (!wanted || chat.muted || document.visibilityState === 'visible') return;
  if (!('Notification' in window) || Notification.permission !== 'granted') return;
  const author = nameOf(message.author);
  const text = notifyWithText ? line(message.content, author, false) : t('notifications.body');
  const body = chat.peer ? text : `${author}: ${text}`;
  void showNotification(titleOf(chat), body, chat.id);
}

/** A live region: screen readers announce new messages, but not the history. */
export function Announcer(): JSX.Element {
  const parley = useParley();
  const [said, setSaid] = useState('');
  useNotificationOffer();
  const pushTitle = t('notifications.pushed');
  // The service worker has no texts, and cannot read which language the user has chosen.
  useEffect(() => {
    if (!canPush()) return;
    caches
      .open(titleCache(pageBase()))
      .then(cache => cache.put(TITLE_KEY, new Response(pushTitle)))
      // The worker then uses the English title.
      .catch(() => undefined);
  }, [pushTitle]);
  useEffect(
    () =>
      parley.onArrival(arrival => {
        const author = nameOf(arrival.message.author);
        setSaid(`${author}: ${line(arrival.message.content, author, false)}`);
        notify(parley, arrival);
      }),
    [],
  );
  useEffect(() => {
    const pressed = ({ data }: MessageEvent): void => {
      if (typeof data?.chat === 'string') go(data.chat ? { at: 'chat', chat: data.chat } : { at: 'list' });
    };
    navigator.serviceWorker?.addEventListener('message', pressed);
    // A notification may have opened this page.
    navigator.serviceWorker?.controller?.postMessage('ready');
    return () => navigator.serviceWorker?.removeEventListener('message', pressed);
  }, []);
  return (
    <p class="visually-hidden" role="log">
      {said}
    </p>
  );
}
