import type { JSX } from 'preact';
import { isComplete } from '../../../engine/features/events/answers';
import type { Choice } from '../../../engine/features/events/format';
import { clean } from '../../../engine/protocol/names';
import { showToast } from '../../components/toast';
import { useClickGuard } from '../../shared/click-guard';
import { titleOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { nearTime } from './describe';
import { showDetails } from './details';
import type { Selection } from './forms';
import { ChoiceLines, isAuthorAlone, useChoices } from './rsvp';
import { useEvents } from './use-events';

/** The row above the chats that asks about the next unanswered date of the coming week. */
export function NextDateRow(): JSX.Element | null {
  const { events, result: next } = useEvents(all => all.nextUnanswered());
  return events && next ? (
    <Question key={`${next.view.id} ${next.occurrence.start}`} events={events} {...next} />
  ) : null;
}

function Question({ events, view, occurrence }: Selection): JSX.Element {
  // The second tap of a double tap must not answer for the date that comes next.
  const isClickable = useClickGuard();
  const [title, time] = [clean(view.event.title), nearTime(occurrence.start)];
  const [choices, answer] = useChoices(occurrence, { events, view, occurrence });
  // The last answer takes the row away, so it gets a way back.
  const onAnswer = async (name: string, choice: Choice | undefined): Promise<void> => {
    const isLast = isComplete(new Map([...choices, [name, choice]]));
    if ((await answer(name, choice)) && choice && isLast)
      showToast([clean(name), t(`event.people.${choice}`), title].filter(Boolean).join(' · '), {
        undo: () => void answer(name, undefined),
      });
  };
  return (
    <div class="event-question" role="group" aria-label={t('event.reminder', { title })}>
      <button type="button" aria-haspopup="dialog" onClick={() => showDetails(view.chat.id, view.id, occurrence.index)}>
        <b class="truncated">
          <bdi>{title}</bdi>
        </b>
        <span>{time}</span>
        <small class="truncated">
          <bdi>{titleOf(view.chat)}</bdi>
        </small>
      </button>
      <div class={isAuthorAlone(choices) ? 'centered' : 'event-answers'}>
        {isAuthorAlone(choices) && <small>{t('event.question')}</small>}
        <ChoiceLines choices={choices} offered={['yes', 'no']} disabled={!isClickable} onAnswer={onAnswer} />
      </div>
    </div>
  );
}
