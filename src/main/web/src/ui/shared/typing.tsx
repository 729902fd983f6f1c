import type { JSX } from 'preact';
import type { Chat, Person } from '../../model';
import { nameOf } from './person';
import { t } from './texts';

function describe(people: readonly Person[]): string {
  if (people.length > 2) return t('typing.many', { count: people.length });
  const [name = '', other] = people.map(nameOf);
  return other ? t('typing.two', { name, other }) : t('typing.one', { name });
}

/** It is no live region: a screen reader finds it, but is not interrupted by it. */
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

/** The last line of a chat. It always has its height, so that the messages do not jump. */
export function TypingLine({ chat }: { chat: Chat }): JSX.Element {
  const people = chat.typing.value;
  return <p class="typing-line quiet">{people.length > 0 && <Typing people={people} />}</p>;
}
