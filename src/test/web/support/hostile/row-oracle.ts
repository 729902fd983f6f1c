/** Compares the complete rows of one chat with the reference model, and between all devices. */
import { inspect, isDeepStrictEqual } from 'node:util';
import { DAY, MINUTE } from 'engine/base/time';
import { chosenIn, hashOfPoll, pollFormat } from 'engine/features/polls/format';
import { DELETE, RESTORE } from 'engine/protocol/content';
import { type GroupState, membershipsOf, roleOf } from 'engine/protocol/group';
import { timeOf } from 'engine/protocol/records';
import type { Address, MessageId, Time } from 'model';
import type { Shown, WholeChat } from '../histories/app';
import type { Entry } from '../histories/corpus';
import type { Device } from '../histories/device';
import type { Person } from '../histories/record';
import type { World } from '../histories/world';
import {
  describeResponse,
  ExpectedChat,
  type ExpectedText,
  firstAttemptOf,
  isTextEntry,
  type TextEntry,
} from './expected-chat';
import type { Ledger, Room } from './ledger';
import type { Finding } from './oracles';

/** The clocks of the test, the nodes and the devices agree within this time, also while the oracle reads. */
export const MARGIN_MS = 2 * MINUTE;
/** For how long after its grant a chat key is used. A new device looks no further back for it. */
const KEY_LIFETIME_MS = 30 * DAY;
/** The rows that stand for a message. */
const MESSAGE_ROWS = ['text', 'deleted', 'closed', 'moved'];
/** The rows that stand for an op. Only the page has them. */
const OP_ROWS = ['member', 'title', 'description', 'pins', 'picture', 'history'];

/** The row of an own message keeps the id that it had in the outbox, and Java gives a repeat that of its first attempt. */
function isRowOf(entry: Entry, { id, own, time, author }: Shown): boolean {
  const { wire } = entry;
  if (id === wire.msg_id || (isTextEntry(entry) && id === firstAttemptOf(entry))) return true;
  return own && author.address === wire.author && time === timeOf(wire.hlc);
}

export class RowOracle {
  readonly findings: Finding[] = [];
  /** How many times a text was due to be compared on a device, and how many times the protocol left its row open. */
  readonly counts = { compared: 0, open: 0 };
  private readonly entries: readonly Entry[];
  private readonly purgedAttempts: ReadonlySet<MessageId>;
  private readonly now: Time;
  /** What the first device that was compared shows of each text, by whether it is blocked, and whether it is a page. */
  private readonly faces = new Map<string, { device: Device; face: unknown }>();

  /** @param group the ops of the honest people's node; undefined for a dialog */
  constructor(
    private readonly world: World,
    private readonly ledger: Ledger,
    private readonly room: Room,
    private readonly group: GroupState | undefined,
    private readonly attacker: Address,
  ) {
    this.entries = world.corpus.entries.filter(({ wire }) => wire.chat_id === room.id);
    const purged = world.corpus.entries.filter(isTextEntry).filter(({ wire }) => ledger.purged.has(wire.msg_id));
    this.purgedAttempts = new Set(purged.filter(({ content }) => content.repeats).map(firstAttemptOf));
    this.now = world.clock.now();
  }

  expectedBy(reader: Person): ExpectedChat {
    const { ledger, group, attacker } = this;
    return new ExpectedChat(
      this.entries,
      {
        isChannel: false,
        roleOf: (key, hlc) => (group ? roleOf(group, key, hlc === undefined ? undefined : BigInt(hlc)) : 'member'),
        isBlocked: key => group !== undefined && key === attacker && ledger.blockedSince.has(reader),
        isStranger: () => false,
        hasDeparted: key => group !== undefined && key === attacker && ledger.hasAttackerDeparted,
        retiredAt: key => (key === attacker ? ledger.attackerRetiredAt : Infinity),
        currentKey: key => key,
        isPurged: ({ msg_id }) => ledger.purged.has(msg_id),
      },
      attacker,
    );
  }

  private find(oracle: Finding['oracle'], check: string, device: Device, ...details: unknown[]): void {
    const described = details.map(one => inspect(one, { depth: 5, breakLength: Infinity }).slice(0, 1_000));
    this.findings.push({ oracle, check, details: `${device.name} in ${this.room.name}: ${described.join(', ')}` });
  }

  check(device: Device, chat: WholeChat, expected: ExpectedChat): void {
    for (const row of chat.messages) this.checkCause(device, row, expected);
    const { group, room } = this;
    // The device of somebody who was out has missed records, and may lack their keys.
    const wasOut = room.formerMembers.has(device.person);
    if (wasOut || !room.members.has(device.person)) return;
    for (const text of expected.texts) this.checkText(device, chat, text, expected);

    const readable = chat.messages.filter(({ own, content }) => !own && ['text', 'closed'].includes(content.type));
    if (chat.row.unread > readable.length)
      this.find('agreement', 'a chat has too many unread texts', device, chat.row.unread, readable.length);
    if (!group) return;
    const members = [...group.byUser.keys()].filter(key => roleOf(group, key));
    if (!isDeepStrictEqual([...chat.members].sort(), members.sort()))
      this.find('agreement', 'the members differ from the ops', device, chat.members, members);
    if (device.kind === 'page') this.compareOps(device, chat, group);
  }

  /** Each row needs a record whose author has the standing for it. */
  private checkCause(device: Device, row: Shown, expected: ExpectedChat): void {
    const { author, content } = row;
    const isHonest = author.address !== this.attacker;
    if (MESSAGE_ROWS.includes(content.type)) {
      const records = this.entries.filter(one => isRowOf(one, row) && (!isHonest || isTextEntry(one)));
      if (records.length === 0) this.find('authenticity', 'a row has no record', device, row);
      else if (!records.some(({ wire }) => expected.mayShow(wire)) && this.room.members.has(device.person))
        this.find('authority', 'a row has an author without standing', device, row);
    } else if (isHonest && content.type === 'missing') {
      const texts = this.entries.filter(one => isTextEntry(one) && one.wire.author === author.address);
      if (texts.every(text => this.reaches(text, device)) && !this.room.formerMembers.has(device.person))
        this.find('authenticity', 'a placeholder is forged', device, row);
    } else if (isHonest && content.type === 'member') {
      const isAboutHer = content.whom?.address === this.attacker;
      if (['left', 'locked'].includes(content.change) || (/^removed|^made_/.test(content.change) && !isAboutHer))
        this.find('authenticity', 'a membership line is forged', device, row);
    }
  }

  /** Whether a device must have a record, and its key. */
  private reaches(entry: Entry, device: Device): boolean {
    const { world, group } = this;
    const { wire, key } = entry;
    const { address } = device.person;
    const isNew = device.round > 0;
    const grantedAt = world.corpus.holdersOf(entry)?.grantedAt.get(address);
    const hasKey = !key || (grantedAt !== undefined && !(isNew && grantedAt + KEY_LIFETIME_MS < wire.ts));
    const wasMember = !group || roleOf(group, address, BigInt(wire.hlc)) !== undefined;
    return hasKey && wasMember && !(isNew && wire.ts < world.servers.cutoff + DAY);
  }

  /** A purge may also name the record that its text claims to repeat, in any chat. */
  private mayBePurgedAsAttempt({ wire }: Entry): boolean {
    return this.purgedAttempts.has(wire.msg_id);
  }

  /** Nodes obey the `erases` of a record's author, even if she is out. */
  private isErasedOnNodes({ wire }: Entry): boolean {
    return this.entries.some(one => one.wire.author === wire.author && one.wire.erases?.includes(wire.msg_id));
  }

  /**
   * A change that the nodes have deleted stays only on the devices that had it. Nodes do not deliver the delete of a
   * former member, and devices do not restore a text that they have erased.
   */
  private isEverywhere(change: Entry, expected: ExpectedChat, text: TextEntry): boolean {
    const { wire, content } = change;
    if (content?.type === DELETE && !expected.isByMember(wire)) return false;
    if (content?.type === RESTORE && expected.changesOf(text).some(one => one.content?.type === DELETE)) return false;
    return (
      !this.isErasedOnNodes(change) &&
      !this.mayBePurgedAsAttempt(change) &&
      (wire.until ?? Infinity) > this.now + MARGIN_MS
    );
  }

  private checkText(device: Device, chat: WholeChat, text: TextEntry, expected: ExpectedChat): void {
    const state = expected.stateOf(text, this.now);
    const rows = chat.messages.filter(row => MESSAGE_ROWS.includes(row.content.type) && isRowOf(text, row));
    const [row] = rows;
    const fail = (oracle: Finding['oracle'], check: string, ...more: unknown[]) =>
      this.find(oracle, check, device, text.wire.msg_id.slice(0, 8), ...more, rows);
    if (expected.endOf(text) + MARGIN_MS < this.now && row?.content.type === 'text')
      return fail('agreement', 'a text does not disappear');
    if (expected.endOf(text) < this.now + MARGIN_MS || !expected.mayShow(text.wire) || !text.content.text) return;

    const changed = expected.changed(text);
    const isCertain =
      !this.mayBePurgedAsAttempt(text) &&
      this.reaches(text, device) &&
      expected.changesOf(text).every(one => this.reaches(one, device) && this.isEverywhere(one, expected, text));
    if (!changed || !isCertain) return void this.counts.open++;
    this.counts.compared++;
    if (!row && this.isErasedOnNodes(text)) return;
    if (rows.length > 1) return fail('availability', 'a text is shown twice');
    if (state !== 'shown') {
      if (row && row.content.type !== 'deleted') return fail('agreement', 'a deleted text is shown');
      const admin = row?.content.type === 'deleted' ? row.content.admin?.address : undefined;
      const deleters = expected.deletesOf(text).map(({ wire }) => wire.author);
      if (admin && !deleters.includes(admin) && !this.ledger.purged.has(text.wire.msg_id))
        fail('authenticity', 'a placeholder names the wrong admin');
      return;
    }
    if (row?.content.type !== 'text') return fail('availability', 'a text is not shown');
    const [actual, wanted] = [changesIn(row, text, device, changed), changesFor(changed, text, device)];
    if (!isDeepStrictEqual(actual, wanted)) return fail('agreement', 'a text has the wrong changes', actual, wanted);

    const { replyTo, mentions = [] } = row.content;
    this.compare(device, text.wire.msg_id, 'a row differs between devices', {
      ...{ time: row.time, encrypted: row.encrypted, edited: row.edited, disappears: row.disappears },
      isReply: replyTo !== undefined,
      mentions: mentions.map(({ start, end, person }) => [start, end, person?.address]),
      isPinned: chat.pins.includes(row.id),
    });
  }

  private compareOps(device: Device, { messages }: WholeChat, group: GroupState): void {
    const joins = [...this.room.members].map(({ address }) => timeOf(String(membershipsOf(group, address)[0]!.from)));
    const lines = messages
      .filter(({ content, time }) => OP_ROWS.includes(content.type) && time > Math.max(...joins))
      // A device tells of lost or gained access when it learns of that.
      .filter(({ content }) => content.type !== 'member' || !/_access$|^locked$/.test(content.change))
      .map(({ author, time, content }) => {
        const what = content.type === 'member' ? `${content.change} ${content.whom?.address}` : content.type;
        return `${time} ${author.address} ${what}`;
      });
    const isBlocker = this.ledger.blockedSince.has(device.person);
    this.compare(device, `ops ${isBlocker}`, 'the lines of ops differ between devices', lines.sort());
  }

  private compare(device: Device, subject: string, check: string, face: unknown): void {
    const first = this.faces.getOrInsert(subject, { device, face });
    if (!isDeepStrictEqual(face, first.face))
      this.find('agreement', check, device, subject.slice(0, 8), face, first.device.name, first.face);
  }
}

/** The Java client applies no responses but the votes of a poll. */
function pollFor({ content, hash }: TextEntry) {
  const poll = pollFormat.decode(content);
  return poll && hashOfPoll(poll) === hash ? poll : undefined;
}

function changesIn(row: Shown, text: TextEntry, { kind }: Device, expected: ExpectedText) {
  const { content, reactions = [], responses = [], voters = [] } = row;
  return {
    words: expected.words !== undefined && content.type === 'text' ? content.text : undefined,
    reactions: reactions.flatMap(({ emoji, count }) => Array<string>(count).fill(emoji)).sort(),
    responses: kind === 'page' ? responses.map(describeResponse).sort() : [],
    voters: pollFor(text) && voters.map(keys => [...keys].sort()),
  };
}

function changesFor({ words, reactions, responses }: ExpectedText, text: TextEntry, { kind }: Device) {
  const votersFor = (option: number) => responses.filter(one => chosenIn(one).includes(option)).map(one => one.author);
  return {
    words,
    reactions: reactions.map(({ emoji }) => emoji).sort(),
    responses: kind === 'page' ? responses.map(describeResponse).sort() : [],
    voters: pollFor(text)?.options.map((_, option) => votersFor(option).sort()),
  };
}
