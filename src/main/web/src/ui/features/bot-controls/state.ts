/** The part of the bots' controls that is loaded in every chat. */
import { signal } from '@preact/signals';
import type { Chat, Person } from '../../../model';
import type { UiFeature } from '../feature';

/** Reactive. */
export const botsIn = ({ conversation, members }: Chat): Person[] =>
  [conversation.value.peer, ...members.value.map(({ person }) => person)].flatMap(one =>
    one?.bot && !one.blocked ? one : [],
  );

/** Whether a bot is in a chat, and is not blocked. Reactive. */
export const isPresent = (chat: Chat, bot: Person): boolean =>
  botsIn(chat).some(({ address }) => address === bot.address);

/** Set while a chat with a bot is open. */
export const commandCompleter = signal<UiFeature['complete']>(undefined);

/** A long row is set smaller, so that a calendar's week fits a phone. */
export const rowClass = (row: readonly unknown[]): string | undefined => (row.length > 5 ? 'dense' : undefined);
