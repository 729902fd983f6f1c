/**
 * Receives the chat of a tapped notification from the service worker. It listens from the start of the page, and keeps
 * the chat while the page is loading or asks for the passphrase.
 */
import { signal } from '@preact/signals';
import type { ChatId } from '../../../model';
import { isSingleChat } from '../../shared/single-chat';

/** An empty `chat` stands for the chat list. */
export const tapped = signal<{ readonly chat: ChatId } | undefined>(undefined);

/** Resolves when the service worker has said whether a tap has opened this page; at once if none controls the page. */
export function listenForTaps(): Promise<void> {
  const workers = navigator.serviceWorker as ServiceWorkerContainer | undefined;
  if (!workers || isSingleChat) return Promise.resolve();
  const answered = new Promise<void>(resolve =>
    workers.addEventListener('message', ({ data, source }) => {
      if (typeof data !== 'object' || !data || !('chat' in data)) return;
      resolve();
      if (typeof data.chat !== 'string') return;
      tapped.value = { chat: data.chat };
      source?.postMessage('tap received');
    }),
  );
  // A tap may have opened this page, or have come before it listened.
  void workers.ready.then(({ active }) => active?.postMessage('ready'));
  return workers.controller ? answered : Promise.resolve();
}
