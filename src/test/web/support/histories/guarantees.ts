/** What the promise says about the messages of one chat: who must see what, who must not, and its exceptions. */
import { REUPLOAD_MS } from 'engine/store/signed';
import { isSent } from './app';
import { MINUTE } from './clock';
import { TIMER_MS } from './user-actions';
import type { HistoryLog, UserAction, Person, Room, MembershipStatus, Text, Update } from './record';
import type { View } from './view';
import type { World } from './world';

/**
 * Why a device may lack a message, or show it differently. The first two are no exemptions, since nothing was promised.
 * Each other one is counted, and a story asserts it by this name. None may concern who gets a key.
 */
export type Exemption =
  | 'it was never shown as sent'
  | 'it was written for others'
  | 'it has disappeared'
  | 'it had expired before the device could fetch it'
  | 'its author was no member'
  | 'it is dated before the join of its author, who has left'
  | 'its author was no admin'
  | 'an admin has undone it'
  | 'its author has deleted the account'
  | 'it was written for a key that its reader has replaced'
  | 'the nodes have lost it, and its author is out'
  | 'the nodes have lost its file, and Java keeps no copy'
  | 'the nodes have lost its first attempt'
  | 'the nodes have lost its reader’s first join'
  | 'the tab was killed before it had stored the file'
  | 'its writer did not know of the reader';

export class Guarantees {
  private readonly record: HistoryLog;

  /** @param members who is in the chat now, and in the network */
  constructor(
    private readonly world: World,
    private readonly room: Room,
    private readonly members: ReadonlySet<Person>,
    private readonly views: readonly View[],
  ) {
    this.record = world.record;
  }

  private membership(person: Person, action: UserAction | Text): MembershipStatus {
    return this.record.membership(this.room, person, action, 'timestamps' in action ? action.timestamps : []);
  }

  /** In a dialog, both must be in the network for a message to be sent or re-uploaded. */
  private needed({ device }: UserAction): Person[] {
    return this.room.admin ? [device.person] : [...this.room.members.get(0)!];
  }

  /** Whether the nodes had to take a message. */
  wasAllowed(action: UserAction): boolean {
    return this.needed(action).every(person => this.membership(person, action) === 'in');
  }

  /** An author who returns to the chat re-uploads only her recent messages. */
  isPermanentlyLost(action: UserAction | Text): boolean {
    const isRetired = action.device.person.formerKeys.some(({ replaced }) => replaced.time >= action.time);
    const isTooOld = action.time + REUPLOAD_MS < this.world.clock.now();
    const isOut = (person: Person) =>
      !this.members.has(person) || (isTooOld && !this.record.wasIn(this.room, person, action.round + 1));
    return (isRetired || this.needed(action).some(isOut)) && this.mayBeLost(action);
  }

  mayBeLost(action: UserAction | Text): boolean {
    return this.record.mayBeLost(action, this.world.servers.nodes, 'timestamps' in action ? action.timestamps : []);
  }

  /** The Java client does not keep the bytes of a file, so it cannot upload them again. */
  mayLackFile(text: Text): boolean {
    return text.device.kind === 'Java' && this.record.mayBeLost(text, this.world.servers.nodes);
  }

  /** The first attempt of a text that was sent twice gives it its place, and may lack its timer. Nobody can hand it back. */
  mayLackFirstAttempt(text: Text): boolean {
    return text.timestamps.size > 1 && this.mayBeLost(text);
  }

  private mayDisappear({ disappears, hadTimer }: Text): boolean {
    return disappears === undefined ? hadTimer || this.room.timerSince !== undefined : disappears < Infinity;
  }

  /** Whether its timer has run out. */
  hasDisappeared(text: Text): boolean {
    const end = text.disappears ?? text.time + TIMER_MS - MINUTE;
    return this.mayDisappear(text) && end <= this.world.clock.now();
  }

  /** Whether all members may read a text and its changes, whenever they came. */
  private isShared(text: Text): boolean {
    return this.room.hasHistory && !this.mayDisappear(text);
  }

  isForbidden(text: Text, person: Person): boolean {
    const cameLater = this.room.changes.some(one => one.person === person && one.isIn && one.time > text.time);
    const isForLater = cameLater && this.isShared(text);
    const isForNewKey = this.room.changes.findLast(one => one.person === person && one.time <= text.time)?.isHandover;
    return person !== text.device.person && this.membership(person, text) === 'out' && !isForLater && !isForNewKey;
  }

  /** Why a member need not see a text; undefined if the member must. */
  exemption(text: Text, reader: Person): Exemption | undefined {
    return this.exemptions(text, reader)[0];
  }

  /** All exemptions that hold for a text and a member, the most telling one first. */
  exemptions(text: Text, reader: Person): Exemption[] {
    const [own] = this.views.find(view => view.device === text.device)!.texts.get(text.name) ?? [];
    const notCounted = this.notCounted(text, text, reader);
    const isHiddenByAll = this.views.every(view => !this.members.has(view.device.person) || !view.texts.has(text.name));
    const isGoneWithAuthor = isHiddenByAll && !this.members.has(text.device.person);
    const candidates: (Exemption | false | undefined)[] = [
      (own ? !isSent(own) : !text.done) && 'it was never shown as sent',
      notCounted === 'it was written for others' && notCounted,
      this.hasDisappeared(text) && 'it has disappeared',
      isGoneWithAuthor && !this.wasAllowed(text) && 'its author was no member',
      isGoneWithAuthor && this.isDatedBeforeJoin(text) && 'it is dated before the join of its author, who has left',
      this.isPermanentlyLost(text) && 'the nodes have lost it, and its author is out',
      notCounted,
    ];
    return candidates.flatMap(one => one || []);
  }

  private isDatedBeforeJoin({ device, timestamps }: Text): boolean {
    const joined = this.world.keys.firstJoin(this.room, device.person);
    return joined !== undefined && Math.min(...timestamps) < joined;
  }

  /** The same for an edit, a reaction, a vote or a delete of a text. */
  exemptionOfChange(change: UserAction, text: Text, reader: Person): Exemption | undefined {
    if (!change.done || this.mayBeRefused(change, text)) return 'it was never shown as sent';
    const deletion = text.deletes.find(one => one === change);
    if (deletion?.isPurge) return deletion.undo ? 'an admin has undone it' : undefined;
    if (change.time < this.world.servers.cutoff && this.membership(reader, change) !== 'in')
      return 'it had expired before the device could fetch it';
    if (change.device.person.accountDeletion && !deletion) return 'its author has deleted the account';
    // The admins' devices re-upload a delete that they have received.
    const isKeptByAdmins = deletion && text.wasDeleted && this.room.admin;
    if (!isKeptByAdmins && this.isPermanentlyLost(change)) return 'the nodes have lost it, and its author is out';
    // A delete is not encrypted.
    const notCounted = deletion ? undefined : this.notCounted(change, text, reader);
    if (notCounted) return notCounted;
    if (deletion && change.device.person !== text.device.person && this.isByJuniorAdmin(change)) {
      if (text.restores.length > 0) return 'an admin has undone it';
      if (text.wasDeleted) return undefined;
      if (this.mayHaveLostRole(change)) return 'its author was no admin';
    }
    return this.wasAllowed(change) ? undefined : 'its author was no member';
  }

  /** A client refuses to replace a change that is dated ahead of its node's clock, and tells its user so. */
  private mayBeRefused(change: UserAction, { edits, reactions, votes, answers, titles }: Text): boolean {
    const isReplaced = ({ device, time }: UserAction) => device.person === change.device.person && time < change.time;
    const ofKind = [edits, reactions, votes, answers, titles].find(all => all.some(one => one === change)) ?? [];
    return this.record.roundsWithWrongClock.has(change.round) && ofKind.some(isReplaced);
  }

  private isByJuniorAdmin({ device }: UserAction): boolean {
    return device.person !== this.room.admin;
  }

  /** Whether the role of an action's author has changed in the same round, perhaps before a node took the action. */
  mayHaveLostRole(action: UserAction): boolean {
    return (
      this.isByJuniorAdmin(action) && this.record.changesOf(this.room, action.device.person, action.round).length > 0
    );
  }

  private notCounted(action: UserAction, text: Text, reader: Person): Exemption | undefined {
    if (this.isShared(text) || reader === action.device.person) return undefined;
    const membership = this.membership(reader, action);
    const wasForFormerKey = reader.formerKeys.some(
      ({ retired, replaced }) => action.round >= retired.round && action.time <= replaced.time,
    );
    if (membership === 'in')
      return wasForFormerKey ? 'it was written for a key that its reader has replaced' : undefined;
    return membership === 'out' ? 'it was written for others' : 'its writer did not know of the reader';
  }
}

/**
 * The values that something may have in the end. An update that must count rules out those that its device had made or
 * shown before. Of concurrent ones, any may win.
 */
export function possibleValues(first: string, updates: readonly Update[], mustCount: (update: Update) => boolean) {
  const follows = (later: Update, earlier: Update): boolean =>
    updates.indexOf(earlier) < updates.indexOf(later) &&
    ((earlier.done && earlier.device === later.device) || (earlier.value !== '' && later.replaces === earlier.value));
  const counting = updates.filter(mustCount);
  const left = updates.filter(update => !counting.some(later => follows(later, update)));
  return [...(counting.length > 0 ? [] : [first]), ...left.map(({ value }) => value)];
}
