import type { JSX } from 'preact';
import type { Conversation, Person } from '../../../../model';
import { Badge } from '../../../components/badge';
import { Icon } from '../../../components/icon';
import { Strip } from '../../../components/strip';
import { useParley } from '../../../shared/context';
import { names } from '../../../shared/descriptions';
import { offers } from '../../../shared/offers';
import { nameOf, titleOf } from '../../../shared/person';
import { t } from '../../../shared/texts';
import { columns } from '../../../shared/viewport';
import { ChatFlag, NameWarning } from '../../../widgets/people/person';
import { PhotoButton } from '../../../widgets/profile-photo/photo-button';
import { describeMute } from '../chat-actions';

/** The top of the details: who or what the chat is, and who can read it. */
export function Profile({ conversation }: { conversation: Conversation }): JSX.Element {
  const { groups, network } = useParley();
  const { id, kind, role, picture, peer, listed, mutedUntil } = conversation;
  const size = columns.value === 3 ? 72 : 84;
  const warning = encryptionWarning(conversation);
  return (
    <>
      <div class="details-profile stack centered">
        {role === 'admin' ? (
          <PhotoButton
            address={id}
            name={conversation.title}
            shape={kind}
            picture={picture}
            size={size}
            onChange={next => groups.setPicture(id, next)}
          />
        ) : (
          <ChatFlag chat={conversation} size={size} />
        )}
        <h1 tabIndex={-1}>
          <bdi>{titleOf(conversation)}</bdi>
        </h1>
        {peer && !peer.isMe && <PersonNotes person={peer} />}
        <p class="quiet">
          <Icon name={offers('secrecy') ? 'lock' : 'eye'} inline /> {t('encrypted')}
        </p>
        {listed && network.value && (
          <p class="quiet">
            <Icon name="globe" inline /> {t('listed.open')}
          </p>
        )}
        {kind === 'channel' && (
          <p class="quiet">
            <Icon name="channel" inline /> {t('create.announcements')}
          </p>
        )}
        {mutedUntil !== undefined && (
          <p class="quiet">
            <Icon name="mute" inline /> {describeMute(mutedUntil)}
          </p>
        )}
      </div>
      {warning && <Strip icon="info">{warning}</Strip>}
    </>
  );
}

/** The notes under a person's name: that this is a bot, or that somebody else has the same name. */
export function PersonNotes({ person }: { person: Person }): JSX.Element {
  return (
    <>
      {person.bot && <Badge look="tag">{t('person.bot')}</Badge>}
      <NameWarning person={person} />
    </>
  );
}

/** The maximum number of members that a warning lists by name. */
const MAX_NAMES = 3;

function encryptionWarning({ encryption, peer }: Conversation): string | undefined {
  if (encryption.state === 'no_key') return t('problem.no_key', { name: nameOf(peer!) });
  if (encryption.state === 'unknown' || encryption.without.length === 0) return undefined;
  const count = encryption.without.length;
  if (count > MAX_NAMES) return t('header.leftOut', { count });
  return t('details.cannotRead', { names: names(encryption.without), count });
}
