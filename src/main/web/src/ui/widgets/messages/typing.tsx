import type { JSX } from 'preact';
import type { Chat, Person } from '../../../model';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';

function describe(people: readonly Person[]): string {
  if (people.length > 2) return t('typing.many', { count: people.length });
  const [name = '', other] = people.map(nameOf);
  return other ? t('typing.two', { name, other }) : t('typing.one', { name });
}

/** The typing indicator. It is not a live region, so that it does not interrupt screen readers. */
export function Typing({ people, short }: { people: readonly Person[]; short?: boolean }): JSX.Element {
  return (
    <>
      <span class="beat" aria-hidden="true">
        <i />
        <i />
        <i />
      </span>
      <span class="truncated">{short ? t('typing.short') : describe(people)}</span>
    </>
  );
}

/** The typing indicator below the messages. Its height is reserved, so that the messages do not jump. */
export function TypingLine({ chat }: { chat: Chat }): JSX.Element {
  const people = chat.typing.value;
  return <p class="typing-line quiet">{people.length > 0 && <Typing people={people} />}</p>;
}
