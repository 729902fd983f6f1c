/** The user's actions for a lost device, and for another person's successor key. */
import type { ReadonlySignal } from '@preact/signals';
import { type ChatId, type Conversation, Refusal } from '../../../model';
import type { Added, LostDevice, Replacement } from '../../../succession';
import { activeUser } from '../../base/errors';
import { type GroupState, lastLeave, roleOf } from '../../protocol/group';
import { GroupWriter } from '../../sync/group-writer';
import type { Change } from '../../sync/op-sender';
import type { OwnIdentity } from '../../sync/own-identity';
import type { Roster } from '../../sync/roster';
import type { Host } from '../host';
import { explained } from '../network/invitations';
import { addedByFormerKeys, type AddedParts } from './added';
import { acceptSuccessor } from './dialogs';
import { vacanciesIn } from './groups';
import { lockOut, type LockOutParts } from './lock-out';

interface LostDeviceParts extends LockOutParts, AddedParts {
  readonly identity: OwnIdentity;
  readonly roster: Roster;
  readonly conversations: { readonly accepted: ReadonlySignal<readonly Conversation[]> };
}

export class LostDeviceActions implements LostDevice {
  constructor(private readonly device: Host<LostDeviceParts>) {}

  private get user() {
    return activeUser(this.device.user.peek());
  }

  async lockOut(): Promise<void> {
    await lockOut(this.user);
    await this.device.start();
  }

  async added(): Promise<readonly Added[]> {
    const groups = this.user.conversations.accepted.peek().filter(({ peer }) => !peer);
    return addedByFormerKeys(this.user, groups);
  }

  async dismiss(): Promise<void> {
    await this.user.identity.change(old => ({ ...old, lockedOut: undefined }));
  }

  accept({ before, now }: Replacement): Promise<ChatId> {
    return acceptSuccessor(this.user.session, this.user.people, before.address, now.address);
  }

  replaceIn(chat: ChatId, { before, now }: Replacement): Promise<void> {
    const { session, groups, successors } = this.user;
    const opsOf = () => session.store.tables.group.peekRequired(chat).ops;
    const changesOf = (state: GroupState): Change[] => {
      const vacancy = vacanciesIn(state, opsOf(), successors).find(({ old }) => old === before.address);
      if (vacancy?.next !== now.address) throw new Refusal({ code: 'group_changed' });
      const { kind } = state.create;
      const juniors = state.admins.slice(state.admins.indexOf(session.self) + 1);
      const rivals = successors.chain(vacancy.old).flatMap(key => successors.of(key)?.rivals ?? []);
      const removals = [vacancy.old, ...rivals]
        .filter(key => roleOf(state, key) === 'member' || juniors.includes(key))
        .map((target): Change => ({ op: 'remove', target, role: 'member', kind }));
      return [{ op: 'add', target: vacancy.next, role: vacancy.role, kind }, ...removals];
    };
    // Reference the old key's leave too. That terminates its admin authority, so its concurrent ops are unauthorized.
    const namesOf = (state: GroupState): string[] => [
      ...state.heads,
      ...[lastLeave(state, opsOf(), before.address)?.op_id ?? []].flat().filter(id => state.complete.has(id)),
    ];
    return explained(session.env, async () => {
      // A network admin may have overridden this successor meanwhile.
      await this.user.roster.verify();
      await new GroupWriter(session, groups).change(chat, changesOf, namesOf);
    });
  }
}
