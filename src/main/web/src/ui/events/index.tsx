import { decodeLink, eventFormat } from '../../engine/features/events/format';
import type { UiFeature } from '../chat/feature';
import { IconButton } from '../components/button';
import { present } from '../components/modal';
import { lazy } from '../shared/lazy';
import { t } from '../shared/texts';
import { messageText } from '../text/message-text';

const EventCard = lazy(async () => (await import('./card')).EventCard);
const LinkButton = lazy(async () => (await import('./card')).LinkButton);
const Upcoming = lazy(async () => (await import('./upcoming')).Upcoming);

export const events: UiFeature = {
  messageBody({ searched, ...props }) {
    const { content } = props.message;
    if (content.type !== 'text') return undefined;
    const event = eventFormat.decode(content);
    const link = event ? undefined : decodeLink(content);
    if (!event && !link) return undefined;
    const Words = event ? 'b' : 'span';
    return (
      <>
        <p class="words clipped" dir="auto">
          <Words class="text">{messageText(event ? { text: event.title } : content, searched)}</Words>
        </p>
        {event && <EventCard {...props} event={event} />}
        {link && <LinkButton link={link} isTabbable={props.isTabbable} />}
      </>
    );
  },
  attachEntries: [{ icon: 'calendar', label: 'event', Form: lazy(async () => (await import('./forms')).NewEventForm) }],
  ListButton: () => (
    <IconButton
      icon="calendar"
      label={t('event.upcoming')}
      aria-haspopup="dialog"
      onClick={() => present(close => <Upcoming onClose={close} />)}
    />
  ),
};
