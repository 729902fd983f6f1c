/** The parts of an occurrence that the bubble, the details and the list of upcoming events share. */
import type { JSX } from 'preact';
import type { EventView } from '../../../engine/features/events/api';
import type { Occurrence } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { useConnectionTrouble } from '../../shared/use-connection';
import { SendingStrip } from '../../widgets/status/sending-strip';
import { localTime } from './describe';

/** The link that searches a place in the device's map app. Other computers have none, and use a map on the web. */
function mapLinkOf(place: string): string {
  const query = encodeURIComponent(place);
  if (/Mac|iPhone|iPad/.test(navigator.userAgent)) return `https://maps.apple.com/?q=${query}`;
  if (navigator.userAgent.includes('Android')) return `geo:0,0?q=${query}`;
  return `https://www.openstreetmap.org/search?query=${query}`;
}

interface Props {
  occurrence: Occurrence;
  isNext?: boolean;
  /** If set, the place is a link to a map. It cannot be one inside a button. */
  mapTabIndex?: number;
}

export function WhenAndWhere({ occurrence, isNext, mapTabIndex }: Props): JSX.Element {
  const { isCancelled, reason, isMoved, place } = occurrence;
  const Time = isCancelled ? 's' : 'span';
  return (
    <span class="event-when">
      <Time>{isNext ? t('event.nextIs', { time: localTime(occurrence) }) : localTime(occurrence)}</Time>
      {place && !isCancelled && (
        <small>
          {mapTabIndex === undefined ? (
            <bdi>{clean(place)}</bdi>
          ) : (
            <a href={mapLinkOf(clean(place))} target="_blank" rel="noopener noreferrer" tabIndex={mapTabIndex}>
              <bdi>{clean(place)}</bdi>
            </a>
          )}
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
