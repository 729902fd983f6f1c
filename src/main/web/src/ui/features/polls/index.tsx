import { pollFormat } from '../../../engine/features/polls/format';
import { lazy } from '../../components/lazy';
import { messageText } from '../../widgets/text/message-text';
import type { UiFeature } from '../feature';

const PollOptions = lazy(async () => (await import('./poll')).PollOptions);

export const polls: UiFeature = {
  messageBody({ searched, ...props }) {
    const { content } = props.message;
    const poll = content.type === 'text' && pollFormat.decode(content);
    if (!poll) return undefined;
    return (
      <>
        <p class="words clipped" dir="auto">
          <b class="text">{messageText({ text: poll.question }, searched)}</b>
        </p>
        <PollOptions {...props} poll={poll} />
      </>
    );
  },
  attachEntries: [{ icon: 'poll', label: 'poll', Form: lazy(async () => (await import('./new-poll')).NewPoll) }],
};
