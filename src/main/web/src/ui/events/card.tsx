/** Events, and the links to them, in their bubbles. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { type CalendarEvent, encodeRsvp, type EventLink } from '../../engine/features/events/format';
import { nextOf, occurrencesOf } from '../../engine/features/events/occurrences';
import type { BodyProps } from '../chat/feature';
import { canReact } from '../chat/read-only';
import { Button } from '../components/button';
import { Icon } from '../components/icon';
import { t } from '../shared/texts';
import { weeklyUntil } from './describe';
import { showDetails } from './details';
import { RsvpButtons, WhenAndWhere } from './occurrence';

interface Props extends Omit<BodyProps, 'searched'> {
  event: CalendarEvent;
}

/** The next occurrence of an event. */
export function EventCard({ context, message, event, isTabbable }: Props): JSX.Element {
  const { chat } = context;
  const occurrences = useMemo(() => occurrencesOf(event, message.responses), [message]);
  const next = nextOf(occurrences, Date.now());
  const last = occurrences.findLast(({ isCancelled }) => !isCancelled);
  const tabIndex = isTabbable ? 0 : -1;
  return (
    <div class="event-card" role="group" aria-label={event.title}>
      <small>
        <Icon name="calendar" inline /> {event.count > 1 && last ? weeklyUntil(last.start) : t('event')}
      </small>
      <WhenAndWhere occurrence={next} />
      <RsvpButtons
        occurrence={next}
        mayAnswer={canReact(context, message)}
        tabIndex={tabIndex}
        onAnswer={choice => chat.respond(message.id, encodeRsvp(event, next, choice))}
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

export function LinkButton({ link, isTabbable }: { link: EventLink; isTabbable: boolean }): JSX.Element {
  const { chat, event, index } = link;
  return (
    <div class="event-card">
      <Button
        look="soft"
        tabIndex={isTabbable ? 0 : -1}
        aria-haspopup="dialog"
        onClick={() => showDetails(chat, event, index)}
      >
        {t('event.viewDate')}
      </Button>
    </div>
  );
}
