import type { Conversation, Person } from '../../model';
import { t } from './texts';

export const plainName = ({ name, blocked, deleted }: Person): string =>
  name || t(deleted ? 'person.deleted' : blocked ? 'person.blocked' : 'person.unknown');

/** A person's name as plain text, with its mark. A warning sign comes first, where truncation cannot remove it. */
export function nameOf(person: Person): string {
  const { nameMark } = person;
  if (!nameMark) return plainName(person);
  return `${nameMark === 'former' ? '' : '⚠ '}${plainName(person)} (${t(`nameMark.${nameMark}`)})`;
}

/** The longest name that leaves room for a message beside it. */
const SHORT_NAME = 14;

/** Like `nameOf`, but only the first word of a long name. A name with a mark stays whole. */
export const shortNameOf = (person: Person): string =>
  person.name.length > SHORT_NAME && !person.nameMark && !person.bot ? person.name.split(' ')[0]! : nameOf(person);

/** Says that a person is not in the private network. Somebody without a name may never have been in it. */
export const describeOutside = ({ outside, name }: Person): string | undefined =>
  outside && t(name ? 'person.left' : 'person.outside');

export const titleOf = (chat: Pick<Conversation, 'peer' | 'title' | 'purged'>): string =>
  chat.peer?.isMe ? t('self') : chat.peer ? nameOf(chat.peer) : chat.purged ? t('chat.purged') : chat.title;
