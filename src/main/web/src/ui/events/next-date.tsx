import type { JSX } from 'preact';
import { clean } from '../../engine/protocol/names';
import { showToast } from '../components/toast';
import { useClickGuard } from '../shared/click-guard';
import { titleOf } from '../shared/person';
import { t } from '../shared/texts';
import { describeParty, nearTime } from './describe';
import { showDetails } from './details';
import type { Selection } from './forms';
import { reportUnsentAnswer } from './occurrence';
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
  const undo = (): void => void events.answer(view, occurrence, undefined).catch(reportUnsentAnswer);
  const answer = (choice: 'yes' | 'no'): void =>
    void events
      .answer(view, occurrence, choice)
      .then(() => showToast(`${t(`event.people.${choice}`)} · ${title}`, { undo }), reportUnsentAnswer);
  return (
    <div class="event-question" role="group" aria-label={t('event.reminder', { title })}>
      <button type="button" aria-haspopup="dialog" onClick={() => showDetails(view.chat.id, view.id, occurrence.index)}>
        <b class="truncated">
          <bdi>{title}</bdi>
        </b>
        <span>{time}</span>
        <small class="truncated">
          <bdi>{describeParty(occurrence.ownParty) ?? titleOf(view.chat)}</bdi>
        </small>
      </button>
      <div class="event-question-answers">
        <small>{t('event.question')}</small>
        <div class="event-rsvp">
          {(['yes', 'no'] as const).map(choice => (
            <button type="button" disabled={!isClickable} onClick={() => answer(choice)}>
              {t(`event.${choice}`)}
            </button>
          ))}
        </div>
      </div>
    </div>
  );
}
