import type { JSX } from 'preact';
import type { Conversation, Person } from '../../model';
import { Badge } from '../components/badge';
import { FlagOf, FlagRow, NoteFlag } from '../components/flag';
import { Icon } from '../components/icon';
import { t } from './texts';

const plainName = ({ name, blocked }: Person): string => name || t(blocked ? 'person.blocked' : 'person.unknown');

/** A person's name as plain text. For a lookalike name, its tag is added. */
export const nameOf = (person: Person): string =>
  person.tag ? `${plainName(person)} #${person.tag}` : plainName(person);

/** Says that a person is not in the private network. Somebody without a name may never have been in it. */
export const describeOutside = ({ outside, name }: Person): string | undefined =>
  outside && t(name ? 'person.left' : 'person.outside');

export const titleOf = (chat: Pick<Conversation, 'peer' | 'title'>): string =>
  chat.peer?.isMe ? t('self') : chat.peer ? nameOf(chat.peer) : chat.title;

const COLOURS = 8;

/** A class that sets `--name-colour`. The same person always has the same one. */
export const colourOf = ({ address }: Person): string => `colour-${parseInt(address.slice(-2), 16) % COLOURS}`;

/**
 * A person's name. People with the same name show their six flags, and a bot has a label. `marks` adds the shield of a
 * verified person.
 */
export function Name({ person, marks }: { person: Person; marks?: boolean }): JSX.Element {
  return (
    <span class="person-name">
      <bdi class="name">{plainName(person)}</bdi>
      {person.tag && (
        <span class="lookalike" title={`#${person.tag}`}>
          <FlagRow address={person.address} size={10} />
          <span class="visually-hidden"> #{person.tag}</span>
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

export function TitleOf({ chat }: { chat: Conversation }): JSX.Element {
  return chat.peer && !chat.peer.isMe ? <Name person={chat.peer} marks /> : <bdi class="name">{titleOf(chat)}</bdi>;
}

export const flagOf = (chat: Conversation): string => chat.peer?.address ?? chat.id;

export function ChatFlag({ chat, size }: { chat: Conversation; size?: number }): JSX.Element {
  if (chat.peer?.isMe) return <NoteFlag size={size} />;
  return <FlagOf address={flagOf(chat)} shape={chat.kind} picture={(chat.peer ?? chat).picture} size={size} />;
}
