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

export interface ChatPolls {
  /** For each option, who has chosen it; undefined if the poll is gone. The signal changes while names are fetched. */
  voters(message: MessageId): Promise<ReadonlySignal<readonly (readonly Person[])[]> | undefined>;
}

export const chatPolls = ({ session, people, find }: ChatContext): ChatPolls => ({
  async voters(id) {
    const { content, responses } = (await find(id))?.view ?? {};
    const poll = content?.type === TEXT && pollFormat.decode(content);
    if (!poll) return undefined;
    const { byOption } = tally(poll, responses);
    session.background(people.askAll(byOption.flat()));
    return computed(() => byOption.map(users => users.map(user => people.at(user).value)));
  },
});
