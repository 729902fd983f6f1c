import { pollFormat } from 'engine/features/polls/format';
import { type Tally, tally } from 'engine/features/polls/tally';
import { TEXT } from 'engine/protocol/content';
import type { MessageView } from 'engine/protocol/conversation/message-view';
import type { Message } from 'model';

/** Returns undefined if the message is not a poll. */
export function votesIn({ content, responses }: Message | MessageView): Tally | undefined {
  const poll = content && (content.type === 'text' || content.type === TEXT) && pollFormat.decode(content);
  return poll ? tally(poll, responses) : undefined;
}
