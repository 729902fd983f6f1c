/**
 * Loads all that the first screen shows before it is rendered. On a slow phone each further render, such as that of the
 * list before a tapped chat, would delay the text by a tenth of a second or more.
 */
import { effect } from '@preact/signals';
import { within } from '../engine/base/environment';
import { nextTask } from '../engine/base/pace';
import type { ChatId, Message, Parley } from '../model';
import { lazy } from './components/lazy';
import { wantsPreload } from './screens/welcome/newcomer';
import { pageEnvironment } from './shared/environment';
import { reportUnexpected } from './shared/errors';
import { openChat } from './shared/open-chat';
import { go, route } from './shared/route';
import { listenForTaps, tapped } from './widgets/notifications/tapped';

/** The limit for each thing that may need the network or the service worker. The screen is rendered without it then. */
const TIMEOUT_MS = 1_000;

export const MainLayout = lazy(async () => (await import('./main-layout')).MainLayout);

/** Starts what does not depend on the database. */
export function prepareFirstScreen(): Promise<void> {
  // A returning user's script is in the service worker's cache. A failure recurs when the layout is rendered.
  if (navigator.serviceWorker?.controller) MainLayout.preload().catch(() => undefined);
  wantsPreload.subscribe(isWanted => void (isWanted && MainLayout.preload().catch(reportUnexpected)));
  return listenForTaps();
}

export async function loadFirstScreen(parley: Parley, preparations: Promise<unknown>): Promise<void> {
  if (parley.phase.peek() !== 'ready') return;
  await within(pageEnvironment, TIMEOUT_MS, Promise.allSettled([preparations, MainLayout.preload()]));
  followTap(parley);
  const at = route.peek();
  if ('chat' in at) await within(pageEnvironment, TIMEOUT_MS, loadMessages(parley, at.chat));
}

/** A chat that the device does not have yet is left to `useNotifications`, which waits for it. */
function followTap({ conversations, archived }: Parley): void {
  const chat = tapped.peek()?.chat;
  if (!chat || ![...conversations.peek(), ...archived.peek()].some(({ id }) => id === chat)) return;
  tapped.value = undefined;
  go({ at: 'chat', chat });
}

/** The texts in the outbox are shown before the stored ones are read. */
const isStoredText = ({ content, delivery }: Message): boolean =>
  content.type === 'text' && !(delivery && ['waiting', 'sending', 'failed'].includes(delivery.state));

/** Resolves as soon as the chat has its stored texts, although opening it may also wait for the node. */
function loadMessages(parley: Parley, chat: ChatId): Promise<void> {
  return new Promise(resolve => {
    const stop = effect(() => {
      if (parley.opened.value?.messages.value.some(isStoredText)) resolve();
    });
    void openChat(parley, chat).catch(reportUnexpected).finally(stop).then(resolve);
  });
}

/** Resolves after the browser has painted what was rendered. A hidden page paints nothing. */
export async function painted(): Promise<void> {
  if (!document.hidden) await within(pageEnvironment, TIMEOUT_MS, new Promise(requestAnimationFrame));
  await nextTask();
}
