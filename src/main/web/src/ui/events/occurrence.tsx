/** The parts of an occurrence that the bubble, the details and the list of upcoming events share. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Choice, CHOICES } from '../../engine/features/events/format';
import { isOver, type Occurrence } from '../../engine/features/events/occurrences';
import { clean } from '../../engine/protocol/names';
import { showToast } from '../components/toast';
import { describeProblem } from '../shared/descriptions';
import { problemOf } from '../shared/errors';
import { SendingStrip } from '../shared/sending-strip';
import { locale, t } from '../shared/texts';
import { useConnectionTrouble } from '../shared/use-connection';
import { localTime } from './describe';

export function WhenAndWhere({ occurrence }: { occurrence: Occurrence }): JSX.Element {
  const { isCancelled, isMoved, place } = occurrence;
  const Time = isCancelled ? 's' : 'span';
  return (
    <span class="event-when">
      <Time>{localTime(occurrence)}</Time>
      {place && (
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
    </span>
  );
}

/** Says that something is not sent yet, since a sheet covers the page's own banner. */
export const UnsentStrip = (): JSX.Element => <SendingStrip isOffline={useConnectionTrouble() === 'offline'} />;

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
      .catch(error => showToast(`${t('notSent.rsvp')} ${describeProblem(problemOf(error))}`))
      .finally(() => setPending(latest => (latest === next ? undefined : latest)));
  };
  if (occurrence.isCancelled) return null;
  return (
    <div class="event-rsvp">
      {CHOICES.map(choice => (
        <button
          type="button"
          tabIndex={tabIndex}
          disabled={!mayAnswer || isOver(occurrence, Date.now())}
          aria-pressed={choice === ownChoice}
          onClick={() => toggle(choice)}
        >
          {t(`event.${choice}`)} <b>{occurrence.answers[choice].length.toLocaleString(locale.value)}</b>
        </button>
      ))}
    </div>
  );
}
