import type { JSX } from 'preact';
import type { Conversation, Parley, Person } from '../../../model';
import { Badge } from '../../components/badge';
import { colourClass, FlagOf, NoteFlag } from '../../components/flag';
import { Icon } from '../../components/icon';
import { Strip } from '../../components/strip';
import { plainName, titleOf } from '../../shared/person';
import { isHosted } from '../../shared/single-chat';
import { t } from '../../shared/texts';

const MARK_TONES = { taken: 'alarm', shared: 'warn', former: 'quiet' };

/** A class that sets `--name-colour`. The same person always has the same one. */
export const colourOf = ({ people }: Parley, { address }: Person): string => colourClass(people.firstKey(address));

/**
 * A person's name. A name that looks like another has a warning, and a bot has a label. `marks` adds the shield of a
 * verified person.
 */
export function Name({ person, marks }: { person: Person; marks?: boolean }): JSX.Element {
  return (
    <span class="person-name">
      <bdi class="name">{plainName(person)}</bdi>
      {person.nameMark && (
        <span class={`name-mark ${MARK_TONES[person.nameMark]}`}>
          {person.nameMark !== 'former' && <Icon name="alert" inline />} {t(`nameMark.${person.nameMark}`)}
        </span>
      )}
      {person.bot && (
        <span class="calm">
          <Badge look="tag">{t('person.bot')}</Badge>
        </span>
      )}
      {marks && person.verified && (
        <span class="calm">
          <Icon name="shield" inline label={t('person.verified')} />
        </span>
      )}
    </span>
  );
}

/** Marks an admin of the private network. On a hosted page that is only the application, which is marked as a bot. */
export function AdminBadge({ person }: { person: Person }): JSX.Element | null {
  return person.admin && !isHosted ? <Badge look="tag">{t('member.admin')}</Badge> : null;
}

/** Explains the warning beside a name. */
export function NameWarning({ person: { name, nameMark, isMe } }: { person: Person }): JSX.Element | null {
  if (!nameMark || nameMark === 'former' || isMe) return null;
  return <Strip urgent={nameMark === 'taken'}>{t(`nameMark.${nameMark}.text`, { name })}</Strip>;
}

export function TitleOf({ chat }: { chat: Conversation }): JSX.Element {
  return chat.peer && !chat.peer.isMe ? <Name person={chat.peer} marks /> : <bdi class="name">{titleOf(chat)}</bdi>;
}

export const flagOf = (chat: Conversation): string => chat.peer?.address ?? chat.id;

export function ChatFlag({ chat, size }: { chat: Conversation; size?: number }): JSX.Element {
  if (chat.peer?.isMe) return <NoteFlag size={size} />;
  return (
    <FlagOf
      address={flagOf(chat)}
      name={chat.peer?.name ?? chat.title}
      shape={chat.kind}
      picture={(chat.peer ?? chat).picture}
      size={size}
    />
  );
}
