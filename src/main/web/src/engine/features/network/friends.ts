/** Opens a dialog with each friend who has joined by a personal link that was made on this device. */
import type { Address, ChatId } from '../../../model';
import { dialogId } from '../../protocol/records';
import { isAddress } from '../../protocol/wire';
import type { Chats } from '../../sync/chats';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';
import { Directory, type DirectoryParts } from './directory';
import { type Invitation, invitationsOf } from './invitations';

export interface FriendParts extends DirectoryParts {
  readonly chats: Chats;
  readonly people: People;
}

export async function awaitFriend(session: Session, link: Address): Promise<void> {
  await session.store.tables.network.change('current', old => ({
    ...old,
    friendLinks: [...(old?.friendLinks ?? []), link],
  }));
}

/** Lists the roster's links, and opens the dialogs of the personal ones that have been used. */
export async function checkLinks(parts: FriendParts, roster: ChatId): Promise<Invitation[]> {
  const { network } = parts.session.store.tables;
  // Read the awaited links first: one that is created during the request may be missing from the response.
  const awaited = network.at('current').peek()?.friendLinks ?? [];
  const links = await invitationsOf(parts.session, roster);
  const listed = new Map(links.map(link => [link.address, link]));
  const ended = awaited.filter(link => listed.get(link)?.state !== 'live');
  if (ended.length === 0) return links;

  // An admin's client revokes a used link after an hour. After that, only the member list shows who joined through it.
  const members = ended.every(link => listed.has(link)) ? [] : await Directory.of(parts).members();
  for (const link of ended) {
    const friend = listed.get(link)?.joined[0] ?? members.find(({ added_by: by }) => by === link)?.address;
    if (isAddress(friend)) await openDialog(parts, friend);
  }
  await network.change('current', old => ({
    ...old,
    friendLinks: old?.friendLinks?.filter(link => !ended.includes(link)),
  }));
  return links;
}

async function openDialog({ session, chats, people }: FriendParts, friend: Address): Promise<void> {
  // The friend may have written already, and the user may even have deleted that chat.
  if (friend === session.self || session.store.tables.chat.at(dialogId(session.self, friend)).peek()) return;
  await chats.accept((await chats.dialog(friend)).id);
  session.background(people.askAll([friend]));
}
