/** The parts of an occurrence that the bubble, the details and the list of upcoming events share. */
import type { JSX } from 'preact';
import type { EventView } from '../../../engine/features/events/api';
import type { Occurrence } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import { nameOf } from '../../shared/person';
import { SendingStrip } from '../../shared/sending-strip';
import { t } from '../../shared/texts';
import { useConnectionTrouble } from '../../shared/use-connection';
import { localTime } from './describe';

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
