import { currentEventOf, decodeLink, eventFormat } from '../../../engine/features/events/format';
import { IconButton } from '../../components/button';
import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { messageText } from '../../widgets/text/message-text';
import type { UiFeature } from '../feature';

const EventCard = lazy(
  async () => (await import('./card')).EventCard,
  ({ title }) => title,
);
const LinkCard = lazy(async () => (await import('./card')).LinkCard);
const MemberParty = lazy(async () => (await import('./member-party')).MemberParty);
const NextDateRow = lazy(async () => (await import('./next-date')).NextDateRow);
const Upcoming = lazy(async () => (await import('./upcoming')).Upcoming);

export const events: UiFeature = {
  messageBody({ searched, ...props }) {
    const { content, responses } = props.message;
    if (content.type !== 'text') return undefined;
    const event = currentEventOf(content, responses);
    const link = event ? undefined : decodeLink(content);
    if (!event && !link) return undefined;
    const Words = event ? 'b' : 'span';
    const words = (
      <p class="words clipped" dir="auto">
        <Words class="text">{messageText(event ? { text: event.title } : content, searched)}</Words>
      </p>
    );
    if (event) return <EventCard {...props} event={event} title={words} />;
    return (
      <>
        {words}
        <LinkCard link={link!} text={content.text} isTabbable={props.isTabbable} />
      </>
    );
  },
  forwardNotice: ({ content }) =>
    content.type === 'text' && eventFormat.decode(content) ? t('event.forward') : undefined,
  attachEntries: [{ icon: 'calendar', label: 'event', Form: lazy(async () => (await import('./forms')).NewEventForm) }],
  AccountDeletionNotice: lazy(async () => (await import('./deletion-notices')).OwnEvents),
  confirmChatDeletion: async ({ features }, chat) =>
    !features.hasEvents.peek() ||
    (await import('./deletion-notices')).confirmChatDeletion(await features.events(), chat),
  MemberNote: props => (useParley().features.hasEvents.value ? <MemberParty {...props} /> : null),
  ListRow: () => (useParley().features.hasEvents.value ? <NextDateRow /> : null),
  ListButton: () => (
    <IconButton
      icon="calendar"
      label={t('event.upcoming')}
      aria-haspopup="dialog"
      onClick={() => present(close => <Upcoming onClose={close} />)}
    />
  ),
};
