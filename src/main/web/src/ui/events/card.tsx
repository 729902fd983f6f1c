/** Events, and the links to them, in their bubbles. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { type CalendarEvent, encodeRsvp, type EventLink, latestEdits } from '../../engine/features/events/format';
import { byStart, isOpen, nextOf, occurrencesOf } from '../../engine/features/events/occurrences';
import { clean } from '../../engine/protocol/names';
import type { ChatId, MessageId } from '../../model';
import type { BodyProps } from '../chat/feature';
import { canReact } from '../chat/read-only';
import { Button } from '../components/button';
import { Icon } from '../components/icon';
import { currentTime } from '../shared/environment';
import { t } from '../shared/texts';
import { isInOtherZone, localTime, weeklyUntil } from './describe';
import { showDetails } from './details';
import { Editors, RsvpButtons, WhenAndWhere } from './occurrence';
import { useEvents } from './use-events';

interface Props extends Omit<BodyProps, 'searched'> {
  event: CalendarEvent;
}

/** The next occurrence of an event. If that is cancelled, the next one that takes place follows. */
export function EventCard({ context, message, event, isTabbable }: Props): JSX.Element {
  const { chat } = context;
  const { responses = [] } = message;
  const occurrences = useMemo(() => occurrencesOf(event, responses).sort(byStart), [message]);
  const first = nextOf(occurrences, currentTime());
  const next = occurrences.find(one => isOpen(one, currentTime())) ?? first;
  const last = occurrences.findLast(({ isCancelled }) => !isCancelled);
  const tabIndex = isTabbable ? 0 : -1;
  return (
    <div class="event-card" role="group" aria-label={event.title}>
      <small>
        <Icon name="calendar" inline /> {event.count > 1 && last ? weeklyUntil(last.start) : t('event')}
      </small>
      {event.description && (
        <p class="event-description" dir="auto">
          {event.description}
        </p>
      )}
      {latestEdits(responses).length > 0 && <EditorsOf chat={chat.id} event={message.id} />}
      {first !== next && <WhenAndWhere occurrence={first} />}
      <WhenAndWhere occurrence={next} isNext={first !== next} />
      <RsvpButtons
        occurrence={next}
        mayAnswer={canReact(context, message)}
        tabIndex={tabIndex}
        onAnswer={choice => chat.respond(message.id, encodeRsvp(event, next, choice, next.ownParty))}
      />
      <Button
        look="soft"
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
  /** The text of a reminder; undefined for a notice. */
  reminder: string | undefined;
  isTabbable: boolean;
}

/** The occurrence that a notice or a reminder is about. A reminder can be answered right there. */
export function LinkCard({ link: { chat, event, index }, reminder, isTabbable }: LinkProps): JSX.Element {
  const { events, result: view } = useEvents(all => all.watch(chat, event));
  const occurrence = view?.occurrences[index];
  const tabIndex = isTabbable ? 0 : -1;
  const [question = '', ...lines] = reminder?.split('\n') ?? [];
  return (
    <div class="event-card">
      {reminder && !occurrence && (
        <p class="event-description" dir="auto">
          {lines.join('\n')}
        </p>
      )}
      {reminder && events && occurrence && (
        <>
          {!question.includes(clean(view.event.title)) && (
            <b class="event-when" dir="auto">
              {clean(view.event.title)}
            </b>
          )}
          <WhenAndWhere occurrence={occurrence} />
          <RsvpButtons
            occurrence={occurrence}
            mayAnswer={view.mayAnswer}
            tabIndex={tabIndex}
            onAnswer={choice => events.answer(view, occurrence, choice)}
          />
        </>
      )}
      {!reminder && occurrence && isInOtherZone(view.event, occurrence) && (
        <small>{t('event.yourTime', { time: localTime(occurrence) })}</small>
      )}
      <Button look="soft" tabIndex={tabIndex} aria-haspopup="dialog" onClick={() => showDetails(chat, event, index)}>
        {t('event.viewDate')}
      </Button>
    </div>
  );
}
