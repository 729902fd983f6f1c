import { useComputed } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { present } from '../components/modal';
import { useParley } from '../shared/context';
import { lazy } from '../shared/lazy';
import { titleOf } from '../shared/person';
import { needsHomeScreen } from './install';
import { canNotify } from './permission';

const OfferSheet = lazy(async () => (await import('./offer-sheet')).OfferSheet);

/** The offer waits for such a pause, so that it takes no keystroke or tap that was meant for the chat. */
const PAUSE_MS = 1_200;

const PAGE_LOADED = Date.now();

/** Offers notifications once, after the user has sent a message. */
export function useNotificationOffer(): void {
  const parley = useParley();
  const chat = useComputed(() => {
    const { notify, notificationsOffered } = parley.settings.value;
    if (notify || notificationsOffered) return undefined;
    const open = parley.opened.value;
    if (!open || open.conversation.value.draft) return undefined;
    const hasSent = open.messages.value.some(one => one.own && one.content.type === 'text' && one.time >= PAGE_LOADED);
    return hasSent ? titleOf(open.conversation.value) : undefined;
  }).value;
  useEffect(() => {
    const isPossible = needsHomeScreen() || (canNotify() && Notification.permission !== 'denied');
    if (chat === undefined || !isPossible) return undefined;
    return afterPause(() => {
      parley.change({ notificationsOffered: true });
      present(close => <OfferSheet chat={chat} onClose={close} />);
    });
  }, [chat]);
}

/** Calls `run` once, when the user has paused and no dialog is open. Returns a function that cancels this. */
function afterPause(run: () => void): () => void {
  const listeners = new AbortController();
  let timer = 0;
  const cancel = (): void => {
    clearTimeout(timer);
    listeners.abort();
  };
  const wait = (): void => {
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      if (document.querySelector('dialog[open]')) return wait();
      cancel();
      run();
    }, PAUSE_MS);
  };
  for (const type of ['keydown', 'input', 'pointerdown']) addEventListener(type, wait, listeners);
  wait();
  return cancel;
}
