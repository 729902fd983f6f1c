import { signal } from '@preact/signals';
import type { Member, Parley, Person } from '../../../model';
import { go } from '../../shared/route';
import { isSingleChat } from '../../shared/single-chat';

/** The member of the open chat whose sheet is shown. */
export const openedMember = signal<Member | undefined>(undefined);

/** Shows somebody who appears in the open chat: as its member, or else in the details of a private chat. */
export async function openPerson(parley: Parley, person: Person): Promise<void> {
  const address = person.current ?? person.address;
  const members = parley.opened.peek()!.members.peek();
  openedMember.value = members.find(one => one.person.address === address);
  if (openedMember.value || (isSingleChat && parley.opened.peek()!.conversation.peek().peer?.address !== address))
    return;
  go({ at: 'details', chat: await parley.people.dialog(address) });
}
