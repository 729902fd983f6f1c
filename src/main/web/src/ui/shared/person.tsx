import type { JSX } from 'preact';
import type { Address, Conversation, Person } from '../../model';

const HEAD = 6;
const TAIL = 4;

export const short = (address: Address): string => `${address.slice(0, HEAD)}…${address.slice(-TAIL)}`;

/** A person's name as plain text. For a lookalike name, its tag is added. */
export function nameOf(person: Person): string {
  if (!person.name) return short(person.address);
  return person.tag ? `${person.name} #${person.tag}` : person.name;
}

export const titleOf = (chat: Conversation): string => (chat.peer ? nameOf(chat.peer) : chat.title);

/** The address or id from which a conversation's flag is derived. */
export const flagOf = (chat: Conversation): string => chat.peer?.address ?? chat.id;

export function Name({ person }: { person: Person }): JSX.Element {
  if (!person.name) return <bdi class="name">{short(person.address)}</bdi>;
  return (
    <>
      <bdi class="name">{person.name}</bdi>
      {person.tag && <span class="tail"> #{person.tag}</span>}
    </>
  );
}

export function TitleOf({ chat }: { chat: Conversation }): JSX.Element {
  return chat.peer ? <Name person={chat.peer} /> : <bdi class="name">{chat.title}</bdi>;
}
