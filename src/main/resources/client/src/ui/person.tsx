import type { JSX } from 'preact';
import type { Address, Conversation, Person } from '../model';

const HEAD = 6;
const TAIL = 4;

export const short = (address: Address): string => `${address.slice(0, HEAD)}…${address.slice(-TAIL)}`;

/** For texts and labels. Where somebody else has a name that looks alike, the end of the address tells them apart. */
export function nameOf(person: Person): string {
  if (!person.name) return short(person.address);
  return person.lookalike ? `${person.name} (…${person.address.slice(-TAIL)})` : person.name;
}

export const titleOf = (chat: Conversation): string => (chat.peer ? nameOf(chat.peer) : chat.title);

/** What the flag of a conversation is made of. */
export const flagOf = (chat: Conversation): string => chat.peer?.address ?? chat.id;

export function Name({ person }: { person: Person }): JSX.Element {
  if (!person.name) return <bdi class="name">{short(person.address)}</bdi>;
  return (
    <>
      <bdi class="name">{person.name}</bdi>
      {person.lookalike && <span class="tail"> …{person.address.slice(-TAIL)}</span>}
    </>
  );
}

export function TitleOf({ chat }: { chat: Conversation }): JSX.Element {
  return chat.peer ? <Name person={chat.peer} /> : <bdi class="name">{chat.title}</bdi>;
}
