/** Queries about the polls of the open chat. Polls and votes are sent with `Chat.send` and `Chat.respond`. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { MessageId, Person } from '../../../model';
import { TEXT } from '../../protocol/content';
import type { ChatContext } from '../feature';
import { pollFormat } from './format';
import { tally } from './tally';

declare module '../../../model/features' {
  interface ChatFeatures {
    readonly polls: ChatPolls;
  }
}

/** Both functions return undefined if the message is gone. */
export interface ChatPolls {
  /** For each option, who has chosen it. The signal changes while their names are fetched. */
  voters(message: MessageId): Promise<ReadonlySignal<readonly (readonly Person[])[]> | undefined>;
  /** An event as an iCalendar file. */
  calendarFile(message: MessageId): Promise<Blob | undefined>;
}

export function chatPolls({ session, people, find }: ChatContext): ChatPolls {
  async function findPoll(id: MessageId) {
    const found = await find(id);
    const poll = found?.view.content?.type === TEXT && pollFormat.decode(found.view.content);
    return poll ? { ...found, poll } : undefined;
  }

  return {
    async voters(id) {
      const found = await findPoll(id);
      if (!found) return undefined;
      const { byOption } = tally(found.poll, found.view.responses);
      session.background(people.askAll(byOption.flat()));
      return computed(() => byOption.map(users => users.map(user => people.at(user).value)));
    },

    async calendarFile(id) {
      const { message, poll } = (await findPoll(id)) ?? {};
      if (!message || !poll?.event) return undefined;
      const { calendarOf } = await import('./calendar');
      const written = 'ts' in message ? message.ts : message.time;
      return new Blob([calendarOf(message.id, written, poll.question, poll.event)], { type: 'text/calendar' });
    },
  };
}
