/**
 * Computes each chat's audience from verified local data, and the preconditions by which a node detects that it is
 * stale.
 */
import { type Address, Refusal } from '../../../model';
import { type Audience, dialogAudience, groupAudience } from '../../protocol/e2ee/audience';
import { type GroupState, membersOf } from '../../protocol/group';
import { keyOf } from '../../protocol/identity';
import { identityDigest } from '../../protocol/records';
import type { KeyChanges } from '../../protocol/rules/key-changes';
import type { ChatAddress, Conditions } from '../../store/documents';
import type { Groups } from '../groups';
import { ApiError, hasCode } from '../node/api';
import { identityOf, type People } from '../people';
import type { Roster } from '../roster';
import type { Session } from '../session';

/** How often a node may reject one message with `moved_on` before the sender backs off. */
export const MAX_REFUSALS = 5;

/** An audience, with the preconditions that a node checks to confirm that it is current. */
export interface Snapshot extends Audience {
  readonly conditions: Conditions;
  /** A group's timer for disappearing messages, in seconds. */
  readonly timer?: number;
}

/** Whether the node has rejected a message because a precondition has failed. */
export const isPreconditionFailure = (e: unknown): e is ApiError => hasCode(e, 'moved_on');

export function hasChanged({ members: { changed } }: ApiError, condition: keyof Conditions): boolean {
  return Array.isArray(changed) && changed.includes(condition);
}

/** The versions of these people's identities that this device has. */
export function identitiesOf({ store }: Session, people: readonly Address[]): NonNullable<Conditions['identities']> {
  const known = [...new Set(people)].flatMap(address => store.tables.person.at(address).peek() ?? []);
  return known
    .filter(({ ts }) => ts > 0)
    .map(one => ({ address: one.address, ts: one.ts, digest: identityDigest(one) }));
}

export class Audiences {
  private readonly computed = new WeakMap<GroupState, { roster?: KeyChanges; gone: string; audience: Audience }>();

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly groups: Groups,
    private readonly roster: Roster,
  ) {}

  /** Computes a chat's audience from the local ops, which are fetched only if there are none. */
  async of({ id, peer }: ChatAddress): Promise<Snapshot> {
    const { self, store } = this.session;
    const { changes, cursor: roster } = await this.roster.stored();
    const conditions = { roster, identities: identitiesOf(this.session, [self, peer ?? self]) };
    if (peer) {
      const users = new Map([self, peer].map(user => [user, this.publicKeyOf(user)]));
      const isOut = changes?.isOut(peer) || (!roster && this.roster.departedAmong([peer]).length > 0);
      return { ...dialogAudience(users), ...(isOut && { readers: new Set([self]) }), conditions };
    }
    const stored = await store.tables.group.read(id);
    const { ops, cursor, withheld } = stored?.cursor ? stored : await this.groups.fetch(id);
    const state = this.groups.require(ops);
    if (withheld) throw new Refusal({ code: 'node_withholds' });
    const gone = roster ? [] : await this.outsidersIn(state, changes);
    return { ...this.ofGroup(state, changes, gone), conditions: { ...conditions, ops: cursor }, timer: state.timer };
  }

  /**
   * Returns the members who get no keys while the roster is not current. The node's list can remove readers, but add
   * none: anybody can sign a join of a listed group.
   */
  private async outsidersIn(state: GroupState, roster: KeyChanges | undefined): Promise<Address[]> {
    const members = [...membersOf(state).keys()];
    const departed = new Set(this.roster.departedAmong(members));
    const verified = state.listed && !roster && this.roster.id ? await this.roster.lastVerifiedMembers() : undefined;
    return members.filter(one => departed.has(one) || verified?.has(one) === false);
  }

  private ofGroup(state: GroupState, roster: KeyChanges | undefined, gone: readonly Address[]): Audience {
    const known = this.computed.get(state);
    if (known && known.roster === roster && known.gone === gone.join()) return known.audience;
    const audience = groupAudience(state, roster, gone);
    this.computed.set(state, { roster, gone: gone.join(), audience });
    return audience;
  }

  publicKeyOf(user: Address): Uint8Array | undefined {
    return keyOf(identityOf(this.session.store.tables.person.at(user).peek()));
  }

  /** Refreshes the preconditions that events have made stale, which saves the next message a rejection. */
  async prepare({ id: chat, peer }: ChatAddress): Promise<void> {
    const { group } = this.session.store.tables;
    const { id: roster } = this.roster;
    const [ofChat, ofRoster] = await Promise.all([
      peer ? undefined : group.read(chat),
      roster ? group.read(roster) : undefined,
    ]);
    await Promise.all([ofChat?.isCursorOld && this.groups.fetch(chat), ofRoster?.isCursorOld && this.roster.refresh()]);
  }

  /** Refreshes the data that determines a chat's audience: all of it, or only what a rejection reports as changed. */
  async refresh({ id, peer }: ChatAddress, refusal?: ApiError): Promise<void> {
    const { self } = this.session;
    const isDue = (condition: keyof Conditions): boolean => !refusal || hasChanged(refusal, condition);
    await Promise.all([
      !peer && isDue('ops') && this.groups.refresh(id),
      isDue('roster') && this.roster.refresh(),
      isDue('identities') && (peer || refusal) && this.people.askAll([self, peer ?? self], 0),
    ]);
  }
}
