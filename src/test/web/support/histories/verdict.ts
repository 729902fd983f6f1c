/** Compares what each device shows with what was promised. */
import { inspect } from 'node:util';
import { DAY } from 'engine/base/time';
import { noteNewKey } from './account-actions';
import { firstWordOf, isSent, nameIn, type Shown } from './app';
import { MINUTE } from './clock';
import { reactionIn, voteIn } from './user-actions';
import type { Device } from './device';
import { checkEvent } from './event-oracle';
import type { KeyVerdict } from './key-oracle';
import { NodeOracle } from './node-oracle';
import { type Exemption, possibleValues, Guarantees } from './guarantees';
import {
  type Delete,
  isKeyOf,
  type Person,
  type Reading,
  type ReadReceipt,
  type Room,
  type Text,
  type UserAction,
} from './record';
import { checkSearches } from './searches';
import { type View, viewOf } from './view';
import type { About, World } from './world';

export interface Finding extends About {
  readonly kind:
    | 'lost'
    | 'doubled'
    | 'unreadable'
    | 'different'
    | 'leaked'
    | 'key'
    | 'stuck'
    | 'list'
    | 'read'
    | 'block'
    | 'search'
    | 'error';
  readonly what: string;
}

export interface Verdict extends KeyVerdict {
  /** The names of the texts that some member's device lacks, or shows without a change, by an exception. */
  readonly exemptions: Map<Exemption, Set<string>>;
  /** How many times a device showed a text. */
  deliveries: number;
  readonly members: Map<Room, Set<Person>>;
  readonly views: View[];
}

export async function verdictOn(world: World): Promise<Verdict> {
  for (const device of world.devices) await noteNewKey(device);
  await world.corpus.update();
  const verdict: Verdict = {
    ...(await world.keys.verdict()),
    exemptions: new Map(),
    deliveries: 0,
    members: new Map(),
    views: [],
  };
  await Promise.all(
    world.devices.map(async device => {
      for (const room of world.record.rooms) verdict.views.push(await viewOf(device, room));
    }),
  );
  for (const { device, error } of world.errors) verdict.findings.push({ kind: 'error', device, what: inspect(error) });
  for (const device of world.devices) checkMembership(device, verdict);
  verdict.findings.push(...world.traffic.findings);
  const disks = new Map<Device, string>();
  for (const device of world.devices) disks.set(device, await device.app.storedText());
  for (const room of world.record.rooms) {
    const roomVerdict = new RoomVerdict(world, room, verdict);
    roomVerdict.checkScreens();
    roomVerdict.checkSecrecy(disks);
    await roomVerdict.checkNodes();
  }
  for (const device of world.devices) {
    const views = verdict.views.filter(view => view.device === device);
    verdict.findings.push(...(await checkSearches(device, views)));
  }
  return verdict;
}

/** A device is connected and has no problem, unless it says rightly why its user is out of the network. */
function checkMembership(device: Device, { findings }: Verdict): void {
  const { person } = device;
  const { problems, connection } = device.app;
  const { removal, lockOut, isApplicant, approval } = person;
  const reason = removal ? 'removed' : lockOut ? 'replaced' : isApplicant ? 'waiting' : undefined;
  const isRefused = problems.some(one => one.code === 'not_invited' && reason && one[reason]);
  if (device === person.devices[0]) {
    // An action that was interrupted may or may not have taken effect.
    person.isOut =
      isApplicant && !removal && !lockOut
        ? !approval || (!approval.done && isRefused)
        : !!(removal ?? lockOut)?.done || isRefused;
    if (!person.isOut) Object.assign(person, { lockOut: undefined, isApplicant: false });
  }
  if (person.isOut ? isRefused : device.isLive && problems.length === 0) return;
  const what = `it is ${connection}, with the problems ${JSON.stringify(problems)}`;
  findings.push({ kind: 'stuck', device, what: person.isOut ? `its user is ${reason}, but ${what}` : what });
}

/** The largest error of a node's clock in a history, and a margin. */
const MAX_CLOCK_ERROR_MS = 6 * MINUTE;

/** In previews, the page shows a poll without its options, an event by its title, and a mention by the reader's name. */
const asPreviewed = (text: string): string | undefined =>
  /📅|@|\ufffc/u.test(text) ? firstWordOf(text) : text.replace(/^📊 |\s1\. .*/gsu, '');

/** These exemptions leave open whether a change counts, but all devices must come to the same result. */
const SAME_EVERYWHERE: readonly Exemption[] = [
  'it was never shown as sent',
  'its author was no member',
  'its author was no admin',
  'its author has deleted the account',
];

class RoomVerdict {
  private readonly views: View[];
  private readonly texts: Text[];
  /** The view of the group's admin, with which the others must agree. */
  private readonly admins: View | undefined;
  private readonly members: Set<Person>;
  private readonly guarantees: Guarantees;

  constructor(
    private readonly world: World,
    private readonly room: Room,
    private readonly verdict: Verdict,
  ) {
    const { people, texts } = world.record;
    this.views = verdict.views.filter(view => view.room === room);
    this.texts = [...texts.values()].filter(text => text.room === room);
    this.admins = this.views.find(view => view.device === room.admin?.devices[0]);
    const isListed = (one: Person) => this.admins?.members.includes(one.address) ?? room.members.get(0)!.has(one);
    this.members = new Set(people.filter(person => isListed(person) && !person.isOut));
    this.guarantees = new Guarantees(world, room, this.members, this.views);
    verdict.members.set(room, this.members);
  }

  private find(kind: Finding['kind'], { device }: View, what: string, text?: Text): void {
    this.verdict.findings.push({ kind, device, room: this.room, text, what });
  }

  private exempt(exemption: Exemption, { name }: Text): void {
    const { exemptions } = this.verdict;
    if (exemption === 'it was never shown as sent' || exemption === 'it was written for others') return;
    exemptions.set(exemption, (exemptions.get(exemption) ?? new Set<string>()).add(name));
  }

  checkSecrecy(disks: ReadonlyMap<Device, string>): void {
    const { guarantees, texts } = this;
    const { secrecy } = this.world;
    this.verdict.findings.push(...texts.flatMap(text => secrecy.checkSent(text)));
    for (const view of this.views) {
      const [disk, isMember] = [disks.get(view.device)!, this.members.has(view.device.person)];
      this.verdict.findings.push(
        ...secrecy.checkNotifications(view, guarantees),
        ...texts.flatMap(text => secrecy.checkDisk(view, disk, text, guarantees, isMember)),
      );
    }
  }

  async checkNodes(): Promise<void> {
    for (const node of this.world.servers.nodes) {
      const oracle = new NodeOracle(this.world, node, this.room, this.members, this.guarantees);
      await oracle.check(this.texts);
      this.verdict.findings.push(...oracle.findings);
    }
  }

  checkScreens(): void {
    const ofMembers = this.views.filter(view => this.members.has(view.device.person));
    if (this.admins) this.checkGroup(this.admins);
    for (const text of this.texts) {
      for (const message of this.views.flatMap(view => view.texts.get(text.name) ?? []).filter(isSent)) {
        text.timestamps.add(message.time);
        text.disappears = Math.min(text.disappears ?? Infinity, message.disappears ?? Infinity);
      }
      for (const view of this.views) this.checkCopies(text, view);
      const holders = ofMembers.filter(({ device }) => text.keptBy?.has(device) ?? true);
      if (ofMembers.some(view => !holders.includes(view) && !view.texts.has(text.name)))
        this.exempt('it had expired before the device could fetch it', text);
      for (const view of holders) this.checkText(text, view);
      this.checkAgreement(text, holders);
      this.checkPin(text, ofMembers);
      if (text.isEvent) this.checkEvent(text, holders);
      const isGone = ofMembers.every(view => !view.texts.has(text.name));
      if (isGone && ofMembers.some(view => view.messages.some(one => this.isPlaceholderOf(text, one))))
        text.wasDeleted = true;
    }
    for (const view of ofMembers) {
      this.checkPlaceholders(view);
      this.checkRow(view);
      this.checkReadings(view);
    }
  }

  private checkEvent(text: Text, views: readonly View[]): void {
    const differs = (view: View, what: string) => this.find('different', view, `${text.name} ${what}`, text);
    checkEvent(
      text,
      views.filter(({ device }) => device.kind === 'page'),
      this.guarantees,
      differs,
    );
  }

  private isPlaceholderOf(text: Text, { content, time }: Shown): boolean {
    return content.type === 'deleted' && text.timestamps.has(time);
  }

  private checkGroup(admins: View): void {
    const { record } = this.world;
    const { room, members } = this;
    const namesIn = (view: View) => view.members.map(one => record.people.find(({ address }) => address === one)?.name);
    for (const person of record.people.filter(({ isOut }) => !isOut)) {
      const outcome = record.outcome(room, person);
      if (outcome === (members.has(person) ? 'out' : 'in'))
        this.find('different', admins, `${person.name} should be ${outcome}`);
    }
    const title = admins.row?.title ?? '';
    if (!possibleValues(room.name, room.titles, ({ done }) => done !== undefined).includes(title))
      this.find('different', admins, `the title is "${title}"`);
    for (const view of this.views.filter(({ device }) => !device.person.isOut)) {
      const isMember = members.has(view.device.person);
      if (isMember !== Boolean(view.row?.role)) this.find('different', view, `its user's role is ${view.row?.role}`);
      else if (isMember && `${view.members} ${view.row!.title}` !== `${admins.members} ${title}`)
        this.find(
          'different',
          view,
          `it shows "${view.row!.title}" with ${namesIn(view)}, the admin "${title}" with ${namesIn(admins)}`,
        );
    }
  }

  /** What holds for every device, also for those of former members. */
  private checkCopies(text: Text, view: View): void {
    const copies = view.texts.get(text.name) ?? [];
    if (copies.length > 1) this.find('doubled', view, `it shows ${text.name} ${copies.length} times`, text);
    if (copies.length > 0 && this.guarantees.isForbidden(text, view.device.person))
      this.find('leaked', view, `it shows ${text.name}, which was not written for its user`, text);
  }

  private checkText(text: Text, view: View): void {
    const { guarantees, world } = this;
    const { person } = view.device;
    const [message] = view.texts.get(text.name) ?? [];
    if (!message) {
      if (text.deletes.length > 0 && !this.isRestored(text, person)) return;
      const exemption = guarantees.exemption(text, person);
      if (exemption) return this.exempt(exemption, text);
      const isClosed = view.messages.some(
        ({ content, time }) => content.type === 'closed' && text.timestamps.has(time),
      );
      const what = view.row ? `it does not show ${text.name}` : `its list lacks the chat of ${text.name}`;
      return this.find(isClosed ? 'unreadable' : 'lost', view, what, text);
    }
    this.verdict.deliveries++;
    if (this.isStuck(text, message))
      this.find('stuck', view, `${text.name} is ${JSON.stringify(message.delivery)}`, text);
    if (!isSent(message) || message.content.type !== 'text') return;

    const differs = (what: string) => this.find('different', view, `${text.name} ${what}`, text);
    const mustCount = (change: UserAction) => !guarantees.exemptionOfChange(change, text, person);
    const { text: words, replyTo: quote } = message.content;
    if (text.deletes.some(mustCount)) differs('was deleted, but is shown');
    // Only the page applies the new title of an event, which `checkEvent` checks.
    const isAmended = text.isEvent && view.device.kind === 'page';
    if (!isAmended && !possibleValues(text.words, text.edits, mustCount).includes(words)) differs(`reads "${words}"`);
    for (const other of world.record.people) {
      const emoji = reactionIn(world, message, other);
      const isErased = other.accountDeletion && other.isOut;
      const reactions = text.reactions.filter(({ device }) => !isErased && device.person === other);
      if (isErased && [...text.reactions, ...text.votes].some(({ device }) => device.person === other))
        this.exempt('its author has deleted the account', text);
      if (!possibleValues('', reactions, mustCount).includes(emoji))
        differs(`has the reaction "${emoji}" of ${other.name}`);
      const vote = voteIn(message, other);
      const isMember = !this.room.admin || view.members.includes(other.address);
      const votes = text.votes.filter(({ device }) => isMember && !isErased && device.person === other);
      if (!possibleValues('', votes, mustCount).includes(vote)) differs(`has the vote "${vote}" of ${other.name}`);
    }
    if (text.isPoll !== Boolean(message.voters?.length)) differs(text.isPoll ? 'is no poll' : 'is a poll');
    const isQuoted = text.replyTo && view.texts.get(text.replyTo.name)?.some(isSent);
    const quotedName = quote && firstWordOf(quote.text);
    if (Boolean(quote) !== Boolean(text.replyTo) || (isQuoted && quotedName !== text.replyTo!.name))
      differs(`quotes ${JSON.stringify(quote)}`);
    const end = message.disappears ?? Infinity;
    if (end < world.clock.now() - MINUTE || (end === Infinity && text.hadTimer)) differs('does not disappear');
    else if (end === Infinity && text.disappears !== Infinity) {
      if (guarantees.mayLackFirstAttempt(text)) this.exempt('the nodes have lost its first attempt', text);
      else differs('disappears only on other devices');
    }
    if (view.files.get(text.name) !== text.file) {
      if (text.keptBy) this.exempt('it had expired before the device could fetch it', text);
      else if (guarantees.isPermanentlyLost(text)) this.exempt('the nodes have lost it, and its author is out', text);
      else if (guarantees.mayLackFile(text)) this.exempt('the nodes have lost its file, and Java keeps no copy', text);
      else this.find('unreadable', view, `the file of ${text.name} is ${view.files.get(text.name)}`, text);
    }
  }

  /** Whether the senior admin has restored a text that only one former admin had deleted. */
  private isRestored(text: Text, reader: Person): boolean {
    const [first] = text.deletes;
    const restore = text.restores.find(one => !this.guarantees.exemptionOfChange(one, text, reader));
    const isUndone = (one: Delete) => one.device.person === first?.device.person && one.time < restore!.time;
    const mayBeAdminAgain = this.room.changes.some(
      one => one.person === first?.device.person && one.role === 'admin' && one.time > first.time,
    );
    return restore !== undefined && !mayBeAdminAgain && text.deletes.every(isUndone);
  }

  private isStuck(text: Text, { delivery }: Shown): boolean {
    if (delivery?.state === 'lost') return !this.guarantees.isPermanentlyLost(text);
    if (delivery?.state !== 'failed') return delivery?.state === 'waiting' || delivery?.state === 'sending';
    if (delivery.problem.code === 'file_lost' && text.timestamps.size === 0) {
      this.exempt('the tab was killed before it had stored the file', text);
      return false;
    }
    return [text, ...text.edits, ...text.deletes].every(action => this.guarantees.wasAllowed(action));
  }

  /** Where the record allows several outcomes, all devices for which no exception holds must show the same. */
  private checkAgreement(text: Text, views: readonly View[]): void {
    const { guarantees } = this;
    const hasOnePlace = !guarantees.mayLackFirstAttempt(text);
    if (!hasOnePlace) this.exempt('the nodes have lost its first attempt', text);
    const faceOf = ({ content, time, reactions = [], voters = [] }: Shown) =>
      [
        text.isEvent ? text.name : content.type === 'text' && content.text,
        hasOnePlace ? `at ${time}` : '',
        ...reactions.map(({ emoji, count }) => emoji + count).sort(),
        ...voters.map(people => `[${[...people].sort()}]`),
      ].join(' ');
    const faces = views.flatMap(view => {
      const [message] = view.texts.get(text.name) ?? [];
      const { person } = view.device;
      if (message ? message.delivery?.state === 'failed' : !this.isAbsenceCompared(text, person)) return [];
      const exemption = [...text.edits, ...text.reactions, ...text.votes, ...text.deletes]
        .map(change => guarantees.exemptionOfChange(change, text, person))
        .concat(text.timestamps.size > 1 ? guarantees.exemption(text, person) : undefined)
        .find(one => one && !SAME_EVERYWHERE.includes(one));
      return { view, exemption, face: message ? faceOf(message) : 'nothing' };
    });
    const model = faces.find(({ exemption }) => !exemption) ?? faces[0];
    for (const { view, exemption, face } of faces.filter(one => one.face !== model!.face)) {
      if (exemption) this.exempt(exemption, text);
      else this.find('different', view, `it shows "${face}", but ${model!.view.device.name} "${model!.face}"`, text);
    }
  }

  /** Whether the other devices must lack a text too, if a reader's does. A text that nothing explains is reported as lost. */
  private isAbsenceCompared(text: Text, reader: Person): boolean {
    const exemptions = this.guarantees.exemptions(text, reader);
    if (exemptions.length === 0) return text.deletes.length > 0;
    // Nobody re-uploads a text that its author's device does not show as sent.
    return exemptions.every(one => SAME_EVERYWHERE.includes(one)) && !this.guarantees.mayBeLost(text);
  }

  /** All who show a text agree on whether it is pinned. If one device has made all pins of this round, its last holds. */
  private checkPin(text: Text, views: readonly View[]): void {
    const recent = this.texts.flatMap(({ pins }) => pins).filter(({ round }) => round === this.world.record.round);
    const last = text.pins.at(-1);
    const isSure =
      last?.done &&
      recent.includes(last) &&
      recent.every(one => one === last || (one.done && one.device === last.device && one.time < last.time));
    const showing = views.filter(view => view.texts.get(text.name)?.some(isSent));
    const mayBePinned = text.pins.some(({ isPinned }) => isPinned);
    const expected = isSure ? last.isPinned : mayBePinned && showing[0]?.pins.has(text.name);
    for (const view of showing.filter(({ pins }) => pins.has(text.name) !== expected))
      this.find('different', view, `${text.name} is ${expected ? 'not ' : ''}pinned`, text);
  }

  /** A line in the place of a text needs a text that explains it. */
  private checkPlaceholders(view: View): void {
    for (const author of this.world.record.people) {
      const texts = this.texts.filter(({ device }) => device.person === author);
      const lines = (...types: string[]) =>
        view.messages.filter(one => isKeyOf(author, one.author.address) && types.includes(one.content.type)).length;
      const gone = texts.filter(({ name }) => !view.texts.has(name));
      if (lines('deleted') > gone.filter(({ deletes }) => deletes.length > 0).length)
        this.find('doubled', view, `it shows ${lines('deleted')} deleted texts of ${author.name}`);
      const isExempt = (text: Text) => this.guarantees.exemption(text, view.device.person) !== undefined;
      if (lines('closed') > texts.filter(isExempt).length || lines('missing') > gone.filter(isExempt).length)
        this.find(
          'unreadable',
          view,
          `it shows ${lines('closed')} closed and ${lines('missing')} missing texts of ${author.name}`,
        );
    }
  }

  private readingsOf(person: Person): Reading[] {
    const { readings, round } = this.world.record;
    return readings.filter(one => one.room === this.room && one.round === round && one.device.person === person);
  }

  /** A text that the user has passed while it waited for its key is not reported as read, and becomes unread. */
  private checkReadings(view: View): void {
    const { device, row } = view;
    const { record } = this.world;
    const readings = this.readingsOf(device.person);
    if (!readings.every(one => one.device === device && one.done) || !row) return;
    const chat = this.room.admin ? this.room.id : [...this.members].find(one => one !== device.person)?.address;
    const receipts = record.readReceipts.filter(one => one.device === device && one.chat === chat);
    const missed = this.texts.filter(text => {
      const skip = readings.find(({ waiting }) => waiting.some(time => text.timestamps.has(time)));
      if (!skip) return false;
      const seenAt = readings.find(({ seen }) => seen.has(text.name))?.time ?? Infinity;
      const [earlier, later] = [
        receipts.filter(one => one.time < skip.time),
        receipts.filter(one => one.time >= skip.time),
      ];
      const covers = ({ position }: ReadReceipt) => position > Math.max(...text.timestamps);
      // It has arrived behind a position that was already sent.
      if (earlier.some(covers)) return false;
      if (later.some(one => covers(one) && one.time < Math.min(seenAt, skip.time + DAY)))
        this.find('read', view, `it has reported ${text.name} as read, which was waiting for its key`, text);
      return seenAt === Infinity && view.texts.has(text.name);
    });
    if (row.unread < missed.length)
      this.find('read', view, `it counts ${row.unread} unread texts, but decrypted ${missed.length} late`, missed[0]);
  }

  /** The row in the list agrees with the chat. Everybody has read everything when the round began. */
  private checkRow(view: View): void {
    const { row, messages, device } = view;
    if (!row) return;
    const { record } = this.world;
    const changes = this.room.changes.filter(({ person }) => person === device.person);
    const isAfterJoin = (text: Text) => changes.every(({ time }) => time <= text.time - MINUTE);
    // A device repeats a lost join. For a device that has only the second one, the membership begins later.
    const mayHaveRejoined = changes.some(
      one => one.isIn && one.device.person === one.person && record.mayHaveLost(one),
    );
    const overlooks = (what: string, text: Text) =>
      mayHaveRejoined
        ? this.exempt('the nodes have lost its reader’s first join', text)
        : this.find('list', view, what, text);
    const last = messages.findLast(({ content }) => ['text', 'deleted', 'closed'].includes(content.type));
    const lastText = last && record.texts.get(nameIn(last) ?? '');
    const [shown, previewed] = [last, row.last].map(
      one => one?.content.type === 'text' && asPreviewed(one.content.text),
    );
    const mustBePreviewed = lastText && isAfterJoin(lastText) && row.last?.content.type !== 'timer';
    if (shown !== previewed && !(lastText && this.guarantees.hasDisappeared(lastText))) {
      const what = `the preview is ${JSON.stringify(row.last?.content)}, the last text "${shown}"`;
      if (previewed) this.find('list', view, what, lastText);
      else if (mustBePreviewed) overlooks(what, lastText);
    }

    const news = this.texts.filter(text => text.round === record.round && text.device.person !== device.person);
    const readings = this.readingsOf(device.person);
    // A text that arrives behind a read position counts as read on other devices.
    const isAfterReading = (text: Text) => readings.every(({ time }) => time <= text.time - MAX_CLOCK_ERROR_MS);
    // A member's position starts at her join, and a slow node can date a text behind it.
    const joined = Math.max(0, ...changes.map(({ time }) => time));
    const isDatedAfterJoin = (text: Text) => Math.min(...text.timestamps) > joined;
    const unread = news
      .filter(text => view.texts.has(text.name))
      .filter(text => isAfterJoin(text) && isAfterReading(text) && isDatedAfterJoin(text));
    const lines = messages.filter(({ own, content }) => !own && ['text', 'deleted', 'closed'].includes(content.type));
    // A line of an earlier round is new too, if the nodes list it only since its author is back.
    const most = lines.filter(({ id }) => !device.read.has(id)).length;
    const count = `it counts ${row.unread} unread texts, and not ${unread.length} to ${most}`;
    if (row.unread > most) this.find('list', view, count);
    else if (row.unread < unread.length && !row.unreadCapped) overlooks(count, unread[0]!);
  }
}
