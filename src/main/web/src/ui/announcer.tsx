import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useParley } from './shared/context';
import { line } from './shared/descriptions';
import { nameOf } from './shared/person';
import { showsChat } from './shared/single-chat';
import { useNotifications } from './use-notifications';
import { dropOutdatedTarget } from './widgets/messages/reply-target';
import { closeNotification, notify } from './widgets/notifications/notify';

/** A live region: screen readers announce new messages, but not the history. */
export function Announcer(): JSX.Element {
  const parley = useParley();
  const [said, setSaid] = useState({ id: '', text: '' });

  useNotifications();
  useEffect(
    () =>
      parley.onArrival(arrival => {
        const author = nameOf(arrival.message.author);
        if (showsChat(arrival.chat.id))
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
        // Deferred, since the open chat is notified after this listener.
        queueMicrotask(() => dropOutdatedTarget(parley, ids));
      }),
    [],
  );
  return (
    <p class="visually-hidden" role="log">
      {said.text}
    </p>
  );
}
