import type { JSX } from 'preact';
import type { Chat, Message } from '../../model';
import { Button } from '../components/button';
import { present } from '../components/modal';
import { canShareHistory, hasMissedMessages } from '../details/missed-messages';
import { lazy } from '../shared/lazy';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';

const ShareHistory = lazy(async () => (await import('../details/share-history')).ShareHistory);

/** Later, the offer is only among the actions for the member. */
const OFFERED_MS = 7 * 86_400_000;

/** Offers an admin to share the earlier messages with somebody who has come by a link. */
export function ShareOffer({ chat, joined, me }: { chat: Chat; joined: Message; me?: string }): JSX.Element | null {
  const conversation = chat.conversation.value;
  const { author, own, time } = joined;
  if (own || Date.now() - time > OFFERED_MS || conversation.role !== 'admin' || !canShareHistory(conversation)) {
    return null;
  }
  const member = chat.members.value.find(({ person }) => person.address === author.address);
  const isShared = chat.messages.value.some(
    ({ content, time: at }) => content.type === 'keys' && content.to === author.address && at >= time,
  );
  if (!member || author.blocked || isShared || !hasMissedMessages(chat, member, me)) return null;
  const offer = ({ currentTarget }: { currentTarget: Element }): void => {
    // The button disappears when the messages are shared.
    currentTarget.closest<HTMLElement>('.log')!.focus();
    present(close => <ShareHistory chat={chat} people={[author]} onClose={close} />);
  };
  return (
    <Button look="link" onClick={offer}>
      {t('history.offer', { name: nameOf(author) })}
    </Button>
  );
}
