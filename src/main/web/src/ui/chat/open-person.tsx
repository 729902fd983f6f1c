import type { Parley, Person } from '../../model';
import { present } from '../components/modal';
import { lazy } from '../shared/lazy';
import { go } from '../shared/route';

const MemberSheet = lazy(async () => (await import('../details/member-sheet')).MemberSheet);

/** Shows somebody who appears in the open chat: as its member, or else in the details of a private chat. */
export async function openPerson(parley: Parley, person: Person): Promise<void> {
  const address = person.current ?? person.address;
  const chat = parley.opened.peek()!;
  const member = chat.members.peek().find(one => one.person.address === address);
  if (member) present(close => <MemberSheet chat={chat} opened={member} onClose={close} />);
  else go({ at: 'details', chat: await parley.people.dialog(address) });
}
