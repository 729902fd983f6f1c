import type { JSX } from 'preact';
import type { Events, EventView } from '../../../engine/features/events/api';
import { isOver, type Occurrence } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { ErrorMessage } from '../../shared/action';
import { currentTime } from '../../shared/environment';
import { titleOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { usePaging } from '../../shared/use-paging';
import { showDetails } from './details';
import { UnsentStrip, WhenAndWhere } from './occurrence';
import { RsvpButtons } from './rsvp';
import { useEvents } from './use-events';

/** The coming occurrences of the events in all chats, soonest first. */
export function Upcoming({ onClose }: { onClose: () => void }): JSX.Element {
  const { events, result: views = [], problem } = useEvents(all => all.upcoming());
  return (
    <Sheet title={t('event.upcoming')} onClose={onClose}>
      {views.some(({ hasUnsent }) => hasUnsent) && <UnsentStrip />}
      {events && <Entries events={events} views={views} />}
      <ErrorMessage of={problem} />
    </Sheet>
  );
}

/** Of the cancelled rest of a series, only the first occurrence is listed. */
function listedOf({ occurrences }: EventView): Occurrence[] {
  const last = occurrences.findLastIndex(({ isCancelled }) => !isCancelled);
  return occurrences.slice(0, last + 2).filter(one => !isOver(one, currentTime()));
}

function Entries({ events, views }: { events: Events; views: readonly EventView[] }): JSX.Element {
  const entries = views.flatMap(view => listedOf(view).map(occurrence => ({ view, occurrence })));
  const [shown, end] = usePaging(
    entries.sort((a, b) => a.occurrence.start - b.occurrence.start || a.view.id.localeCompare(b.view.id)),
  );
  if (entries.length === 0)
    return <p class="quiet centered">{t(events.isNewcomer() ? 'event.upcoming.mayFollow' : 'event.upcoming.none')}</p>;
  return (
    <>
      {shown.map(({ view, occurrence }) => (
        <div key={`${view.id} ${occurrence.index}`} class="event-entry" role="group" aria-label={view.event.title}>
          <Card>
            <Row
              label={
                <>
                  <small>
                    <bdi>{titleOf(view.chat)}</bdi>
                  </small>
                  <b>
                    <bdi>{clean(view.event.title)}</bdi>
                  </b>
                  <WhenAndWhere occurrence={occurrence} />
                </>
              }
              arrow
              onClick={() => showDetails(view.chat.id, view.id, occurrence.index)}
            />
            <RsvpButtons events={events} view={view} occurrence={occurrence} />
          </Card>
        </div>
      ))}
      {end}
    </>
  );
}
