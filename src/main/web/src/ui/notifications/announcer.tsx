import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { pageBase, TITLE_KEY, titleCache } from '../../base-url';
import { dropOutdatedTarget } from '../chat/reply-target';
import { useParley } from '../shared/context';
import { nameOf } from '../shared/person';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { line } from '../shared/descriptions';
import { closeNotification, notify } from './notify';
import { canPush } from './permission';
import { useNotificationOffer } from './use-offer';

/** A live region: screen readers announce new messages, but not the history. */
export function Announcer(): JSX.Element {
  const parley = useParley();
  const [said, setSaid] = useState({ id: '', text: '' });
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
        setSaid({ id: arrival.message.id, text: `${author}: ${line(arrival.message.content, author, false)}` });
        notify(parley, arrival);
      }),
    [],
  );
  useEffect(
    () =>
      parley.onOutdated((chat, ids) => {
        setSaid(old => (ids.includes(old.id) ? { id: '', text: '' } : old));
        void closeNotification(chat, ids);
        // The open chat is told after this.
        queueMicrotask(() => dropOutdatedTarget(parley, ids));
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
      {said.text}
    </p>
  );
}
