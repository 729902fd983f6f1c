/** The options of a poll, in its bubble. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Poll, voteFor } from '../../../engine/features/polls/format';
import { tally } from '../../../engine/features/polls/tally';
import { clean } from '../../../engine/protocol/names';
import { Button } from '../../components/button';
import { Icon } from '../../components/icon';
import { present } from '../../components/modal';
import { showToast } from '../../components/toast';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { locale, t } from '../../shared/texts';
import { canReact } from '../../widgets/messages/read-only';
import type { BodyProps } from '../feature';
import { Voters } from './voters';

interface Props extends Omit<BodyProps, 'searched'> {
  poll: Poll;
}

/** The options of a poll. Tapping an option votes; its count is a separate button that shows the voters. */
export function PollOptions({ context, message, poll, isTabbable }: Props): JSX.Element {
  const { chat } = context;
  const { question, several } = poll;
  const { byOption, people, own: stored } = tally(poll, message.responses);
  const counts = byOption.map(({ length }) => length);
  // The optimistic selection, since a second tap may come before the first vote is stored.
  const [wanted, setWanted] = useState<readonly number[]>();
  const own = wanted ?? stored;
  const labels = poll.options.map(clean);
  const mayVote = canReact(context, message);
  const tabIndex = isTabbable ? 0 : -1;

  const toggle = (option: number): void => {
    const others = several ? own.filter(one => one !== option) : [];
    const next = own.includes(option) ? others : [...others, option];
    setWanted(next);
    void chat
      .respond(message.id, voteFor(next))
      .catch(error => showToast(`${t('notSent.vote')} ${describeProblem(problemOf(error))}`))
      .finally(() => setWanted(latest => (latest === next ? undefined : latest)));
  };
  const showVoters = (): void =>
    present(close => <Voters chat={chat} message={message} poll={poll} labels={labels} onClose={close} />);

  return (
    <div class="poll" role="group" aria-label={question}>
      <small>
        <Icon name="poll" inline /> {t(several ? 'poll.chooseSeveral' : 'poll.chooseOne')}
      </small>
      {labels.map((label, option) => (
        <div class="poll-option">
          <label>
            {/* Not a radio button: a second tap withdraws the vote, and an arrow key must cast none. */}
            <input
              type="checkbox"
              class={several ? 'checkbox' : 'radio'}
              tabIndex={tabIndex}
              disabled={!mayVote}
              checked={own.includes(option)}
              onChange={() => toggle(option)}
            />
            <span dir="auto">{label}</span>
          </label>
          <button
            type="button"
            tabIndex={-1}
            aria-haspopup="dialog"
            aria-label={t('poll.votesFor', { count: counts[option] ?? 0, option: label })}
            onClick={showVoters}
          >
            {(counts[option] ?? 0).toLocaleString(locale.value)}
          </button>
          <i style={{ '--share': `${(100 * (counts[option] ?? 0)) / (people || 1)}%` }} />
        </div>
      ))}
      <div class="button-pair">
        <Button look="soft" compact tabIndex={tabIndex} aria-haspopup="dialog" onClick={showVoters}>
          {t('poll.showVotes')}
        </Button>
      </div>
    </div>
  );
}
