/** The parts of an occurrence that the bubble, the details and the list of upcoming events share. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { EventView } from '../../engine/features/events/api';
import { type Choice, CHOICES } from '../../engine/features/events/format';
import { headcountOf, isOver, type Occurrence } from '../../engine/features/events/occurrences';
import { clean } from '../../engine/protocol/names';
import { showToast } from '../components/toast';
import { describeProblem } from '../shared/descriptions';
import { currentTime } from '../shared/environment';
import { problemOf } from '../shared/errors';
import { nameOf } from '../shared/person';
import { SendingStrip } from '../shared/sending-strip';
import { locale, t } from '../shared/texts';
import { useConnectionTrouble } from '../shared/use-connection';
import { describeParty, localTime } from './describe';

export function WhenAndWhere({ occurrence, isNext }: { occurrence: Occurrence; isNext?: boolean }): JSX.Element {
  const { isCancelled, reason, isMoved, place } = occurrence;
  const Time = isCancelled ? 's' : 'span';
  return (
    <span class="event-when">
      <Time>{isNext ? t('event.nextIs', { time: localTime(occurrence) }) : localTime(occurrence)}</Time>
      {place && !isCancelled && (
        <small>
          <bdi>{clean(place)}</bdi>
        </small>
      )}
      {isCancelled ? (
        <b class="alarm">{t('event.cancelled')}</b>
      ) : (
        isMoved && (
          <small>
            <b>{t('event.moved')}</b>
          </small>
        )
      )}
      {reason && (
        <small>
          <bdi>{clean(reason)}</bdi>
        </small>
      )}
    </span>
  );
}

/** Names who has changed the words of an event, which appear under its author's name. */
export const Editors = ({ view }: { view: EventView }): JSX.Element => (
  <>
    {view.edits.map(({ type, by }) => (
      <small>{t(`event.editedBy.${type}`, { name: nameOf(by) })}</small>
    ))}
  </>
);

/** Says that something is not sent yet, since a sheet covers the page's own banner. */
export const UnsentStrip = (): JSX.Element => <SendingStrip isOffline={useConnectionTrouble() === 'offline'} />;

export const reportUnsentAnswer = (error: unknown): void =>
  showToast(`${t('notSent.rsvp')} ${describeProblem(problemOf(error))}`);

interface RsvpProps {
  occurrence: Occurrence;
  mayAnswer: boolean;
  tabIndex?: number;
  onAnswer: (choice: Choice | undefined) => Promise<void>;
}

/** Yes, maybe and no with their counts. A second tap withdraws the answer. */
export function RsvpButtons({ occurrence, mayAnswer, tabIndex, onAnswer }: RsvpProps): JSX.Element | null {
  // The optimistic choice, since a second tap may come before the first answer is stored.
  const [pending, setPending] = useState<Pick<Occurrence, 'ownChoice'>>();
  const { ownChoice } = pending ?? occurrence;
  const toggle = (choice: Choice): void => {
    const next = { ownChoice: choice === ownChoice ? undefined : choice };
    setPending(next);
    void onAnswer(next.ownChoice)
      .catch(reportUnsentAnswer)
      .finally(() => setPending(latest => (latest === next ? undefined : latest)));
  };
  if (occurrence.isCancelled) return null;
  const party = describeParty(occurrence.ownParty);
  return (
    <div class="event-rsvp">
      {CHOICES.map(choice => (
        <button
          type="button"
          tabIndex={tabIndex}
          disabled={!mayAnswer || isOver(occurrence, currentTime())}
          aria-pressed={choice === ownChoice}
          onClick={() => toggle(choice)}
        >
          {t(`event.${choice}`)} <b>{headcountOf(occurrence.answers[choice]).toLocaleString(locale.value)}</b>
        </button>
      ))}
      {party && <small>{party}</small>}
    </div>
  );
}
