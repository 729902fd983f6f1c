/** Events, and the links to them, in their bubbles. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { type CalendarEvent, type EventLink, latestEdits } from '../../../engine/features/events/format';
import { byStart, isOpen, nextOf, occurrencesOf } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import type { ChatId, MessageId } from '../../../model';
import { Button } from '../../components/button';
import { Icon } from '../../components/icon';
import { currentTime } from '../../shared/environment';
import { t } from '../../shared/texts';
import { canReact } from '../../widgets/messages/read-only';
import type { BodyProps } from '../feature';
import { CANCELLED_MARK, weeklyUntil } from './describe';
import { showDetails } from './details';
import { Editors, WhenAndWhere } from './occurrence';
import { RsvpButtons } from './rsvp';
import { useEvents } from './use-events';

interface Props extends Omit<BodyProps, 'searched'> {
  event: CalendarEvent;
  /** The event's title, with the searched words marked. */
  title: JSX.Element;
}

/** The next occurrence of an event. If that is cancelled, the next one that takes place follows. */
export function EventCard({ context, message, event, title, isTabbable }: Props): JSX.Element {
  const { chat } = context;
  const { responses = [] } = message;
  const { events, result: view } = useEvents(all => all.find(chat.id, message.id));
  const occurrences = useMemo(() => occurrencesOf(event, responses).sort(byStart), [message]);
  const first = nextOf(occurrences, currentTime());
  const next = occurrences.find(one => isOpen(one, currentTime())) ?? first;
  const last = occurrences.findLast(({ isCancelled }) => !isCancelled);
  const tabIndex = isTabbable ? 0 : -1;
  return (
    <div class="event-card" role="group" aria-label={event.title}>
      {title}
      <div>
        {first !== next && <WhenAndWhere occurrence={first} />}
        <WhenAndWhere occurrence={next} isNext={first !== next} mapTabIndex={tabIndex} />
        {event.count > 1 && last && <small>{weeklyUntil(last.start)}</small>}
      </div>
      {event.description && (
        <p class="event-description" dir="auto">
          {event.description}
        </p>
      )}
      {latestEdits(responses).length > 0 && <EditorsOf chat={chat.id} event={message.id} />}
      <RsvpButtons
        events={events}
        view={view && { ...view, mayAnswer: view.mayAnswer && canReact(context, message) }}
        occurrence={next}
        tabIndex={tabIndex}
      />
      <Button
        look="link"
        tabIndex={tabIndex}
        aria-haspopup="dialog"
        onClick={() => showDetails(chat.id, message.id, next.index)}
      >
        {t('event.details')}
      </Button>
    </div>
  );
}

function EditorsOf({ chat, event }: { chat: ChatId; event: MessageId }): JSX.Element | null {
  const { result: view } = useEvents(all => all.watch(chat, event));
  return view ? <Editors view={view} /> : null;
}

interface LinkProps {
  link: EventLink;
  /** The words of the notice or reminder. */
  text: string;
  isTabbable: boolean;
}

/** The current state of the occurrence that a notice or a reminder is about, whatever its words claim. */
export function LinkCard({ link: { chat, event, index }, text, isTabbable }: LinkProps): JSX.Element {
  const { events, result: view } = useEvents(all => all.find(chat, event));
  const occurrence = view?.occurrences[index];
  const next = occurrence?.isCancelled && view?.occurrences.slice(index).find(one => isOpen(one, currentTime()));
  // The words of a cancellation that is still in force need no repetition.
  const isSaid =
    occurrence?.isCancelled &&
    text.startsWith(CANCELLED_MARK) &&
    [clean(view!.event.title), occurrence.reason ?? ''].every(part => text.includes(part));
  const tabIndex = isTabbable ? 0 : -1;
  return (
    <div class="event-card">
      {view && occurrence && (!isSaid || next) && (
        <div class="event-answers" role="group" aria-label={t('event.state')}>
          {!isSaid && (
            <>
              <small>
                <Icon name="calendar" inline /> <bdi>{clean(view.event.title)}</bdi>
              </small>
              <WhenAndWhere occurrence={occurrence} mapTabIndex={tabIndex} />
            </>
          )}
          {next && <WhenAndWhere occurrence={next} isNext />}
          <RsvpButtons events={events} view={view} occurrence={occurrence} tabIndex={tabIndex} />
        </div>
      )}
      <Button look="link" tabIndex={tabIndex} aria-haspopup="dialog" onClick={() => showDetails(chat, event, index)}>
        {t('event.viewDate')}
      </Button>
    </div>
  );
}
