/** What the user does with a poll. This module is loaded lazily. */
import { computed } from '@preact/signals';
import { type Poll, Refusal, type Voters } from '../../../model';
import { TEXT, VOTE } from '../../protocol/content';
import { allows, hashOfPoll, maskOf, optionsIn } from '../../protocol/poll';
import type { MessageActions, Target } from '../actions/messages';
import { calendarOf } from './calendar';

export class PollActions {
  constructor(
    private readonly messages: MessageActions,
    private readonly target: Target,
  ) {}

  /** Undefined if it was deleted meanwhile. */
  private get poll(): Poll | undefined {
    const { content } = this.messages.viewOf(this.target);
    return content?.type === TEXT ? content.poll : undefined;
  }

  async vote(options: readonly number[]): Promise<void> {
    const { poll, messages, target } = this;
    if (!poll) return;
    if (!allows(poll, options)) throw new Refusal({ code: 'refused', detail: 'not an answer to this poll' });
    await messages.enqueue(messages.chat, {
      type: VOTE,
      options: optionsIn(maskOf(options)),
      pollHash: hashOfPoll(poll),
      targets: [target.id],
    });
  }

  voters(): Voters {
    const { session, people } = this.messages.parts;
    const { byOption = [] } = this.messages.viewOf(this.target).votes ?? {};
    session.background(people.askAll(byOption.flat()));
    return computed(() => byOption.map(users => users.map(user => people.at(user).value)));
  }

  calendarFile(): Blob | undefined {
    const { poll, target } = this;
    const written = 'ts' in target ? target.ts : target.time;
    const text = poll?.event && calendarOf(target.id, written, poll.question, poll.event);
    return text ? new Blob([text], { type: 'text/calendar' }) : undefined;
  }
}
