import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Events, EventView } from '../../../engine/features/events/api';
import { isOver, type Occurrence } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { currentTime } from '../../shared/environment';
import { openChat } from '../../shared/open-chat';
import { titleOf } from '../../shared/person';
import { startOver } from '../../shared/route';
import { t } from '../../shared/texts';
import { chatOf, type Recipient, Recipients, rowOf } from '../../widgets/messages/recipients';
import { showDetails } from './details';
import { NewEventForm } from './forms';
import { UnsentStrip, WhenAndWhere } from './occurrence';
import { RsvpButtons } from './rsvp';
import { useEvents } from './use-events';

/** The coming occurrences of the events in all chats, soonest first. */
export function Upcoming({ onClose }: { onClose: () => void }): JSX.Element {
  const { events, result: views = [], problem } = useEvents(all => all.upcoming());
  const [isPlanning, setPlanning] = useState(false);
  if (isPlanning) return <ChatChoice onClose={onClose} />;
  return (
    <Sheet title={t('event.upcoming')} onClose={onClose}>
      {views.some(({ hasUnsent }) => hasUnsent) && <UnsentStrip />}
      <Button look="soft" icon="calendar" onClick={() => setPlanning(true)}>
        {t('event.new')}
      </Button>
      {events && <Entries events={events} views={views} />}
      <ErrorMessage of={problem} />
    </Sheet>
  );
}

/** Asks for the chat of a new event, and opens the form there. */
function ChatChoice({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const { problem, run } = useAction();
  const choose = async (recipient: Recipient): Promise<void> => {
    const id = await chatOf(parley, recipient);
    onClose();
    startOver({ at: 'chat', chat: id });
    await openChat(parley, id);
    const chat = parley.opened.peek();
    if (chat?.id === id)
      present(close => <NewEventForm onSend={async draft => void (await chat.send(draft))} onClose={close} />);
  };
  return (
    <Sheet title={t('event.new')} onClose={onClose}>
      <ErrorMessage of={problem} />
      <Recipients row={one => <Row {...rowOf(one)} onClick={() => void run(() => choose(one))} />} />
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
