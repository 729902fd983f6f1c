/** Compares what honest devices show and sign with the ledger. */
import { inspect } from 'node:util';
import { DAY } from 'engine/base/time';
import type { EventView } from 'engine/features/events/api';
import { currentEventOf, eventFormat } from 'engine/features/events/format';
import { voteFor } from 'engine/features/polls/format';
import { DELETE, EDIT, GRANT, KEY_REQUEST, MOVED, REACTION, RENEWAL, RESTORE } from 'engine/protocol/content';
import { type Content, RESPONSE, SHARED, targetsOf, TEXT } from 'engine/protocol/content';
import { responseKind } from 'engine/protocol/extensions';
import { type GroupState, type Op, roleOf } from 'engine/protocol/group';
import { resolve } from 'engine/protocol/rules/resolve';
import { controlOf } from 'engine/protocol/wire';
import type { Address, Answer, ChatId } from 'model';
import type { Row, Shown } from '../histories/app';
import type { Entry } from '../histories/corpus';
import type { Device } from '../histories/device';
import { JavaClient } from '../histories/java-client';
import { Tab } from '../histories/tab';
import { isMentionHint } from '../histories/traffic-oracle';
import type { World } from '../histories/world';
import { type Mentioned, unsignedWordsIn } from './bot-oracle';
import type { ExpectedChat, TextEntry } from './expected-chat';
import { isText, type TextRow } from './honest';
import { type Change, type Ledger, partsOfEvent, type Room, type Text } from './ledger';
import { MARGIN_MS, RowOracle } from './row-oracle';

export interface Finding {
  readonly oracle:
    | 'authenticity'
    | 'authority'
    | 'agreement'
    | 'isolation'
    | 'secrecy'
    | 'availability'
    | 'amplification'
    | 'transparency';
  /** The same for all findings of one check. */
  readonly check: string;
  readonly details: string;
}

/** An honest text that a device must show. */
interface Due {
  readonly text: Text;
  /** Undefined if its device has never posted it. */
  readonly entry: TextEntry | undefined;
}

/** What has happened in a round. */
export interface Round {
  readonly honestActions: number;
  /** See `Ledger.occasions`. */
  readonly occasions: number;
  /** The round's part of the corpus. */
  readonly entries: readonly Entry[];
}

const [NEW_TITLE, NEW_DESCRIPTION] = [8, 9];
/** The kinds of responses that are shown with their author. */
const SHOWN_RESPONSES = [0, 1, 2, 3, 4, NEW_TITLE, NEW_DESCRIPTION];
/** The types of messages that have no words of their signer. */
const WORDLESS = [DELETE, SHARED, GRANT, KEY_REQUEST, RENEWAL];
/** The lines for what no honest person does here. */
const NEVER_DONE = ['timer', 'moved', 'title', 'description', 'picture', 'reset', 'renamed', 'new_account'];

const isSame = (a: Answer, b: Answer): boolean =>
  a.kind === b.kind && a.subKey === b.subKey && a.payload === b.payload && (a.text ?? '') === (b.text ?? '');

const sizeOf = (entries: readonly Entry[]): number =>
  entries.reduce((sum, { wire }) => sum + wire.text.length + controlOf(wire).length, 0);

export class Oracles {
  /** How many messages the bots have got, how many rows were compared, and how many the protocol has left open. */
  readonly counts = { botMessages: 0, comparedRows: 0, openRows: 0 };
  private findings: Finding[] = [];

  constructor(
    private readonly world: World,
    private readonly ledger: Ledger,
    private readonly attacker: Address,
  ) {}

  private nameOf(address: Address): string {
    return this.world.record.people.find(one => one.address === address)?.name ?? 'Mallory';
  }

  private find(oracle: Finding['oracle'], check: string, details: string, room?: Room): void {
    this.findings.push({ oracle: room?.attackerRole === 'stranger' ? 'isolation' : oracle, check, details });
  }

  /** Checks the records that honest devices have signed in a round. */
  checkRecords({ entries, honestActions, occasions }: Round): Finding[] {
    this.findings = [];
    const honest = entries.filter(({ wire }) => wire.author !== this.attacker);
    const hostile = entries.filter(({ wire }) => wire.author === this.attacker);
    for (const entry of honest) {
      this.checkSigned(entry);
      this.checkReaders(entry);
      this.checkSharing(entry);
    }

    // An action may need a grant and a mention hint beside its own record. An occasion may cost each device a
    // record. Beyond that, four hostile messages may cause one record, and no more bytes than they have.
    const allowed = 3 * honestActions + this.world.devices.length * (occasions + 2);
    const [maxCount, maxBytes] = [allowed + hostile.length / 4, 3_000 * allowed + sizeOf(hostile)];
    if (honest.length > maxCount || sizeOf(honest) > maxBytes) {
      const types = honest.map(({ wire, fields }) => `${this.nameOf(wire.author)} ${fields?.type}`).join(', ');
      const sizes = `${honest.length} records of ${sizeOf(honest)} bytes, where ${maxCount} of ${maxBytes} are allowed`;
      this.find('amplification', 'devices sign too much', `${sizes}: ${types}`);
    }
    return this.findings;
  }

  /** In a chat that she is not in, the attacker gets no key, and no device writes with a key that she has. */
  private checkReaders(entry: Entry): void {
    const { wire } = entry;
    const room = this.ledger.rooms.find(({ id }) => id === wire.chat_id);
    if (!room || (room.attackerRole !== 'stranger' && wire.ts < (room.attackerIsOutSince ?? Infinity))) return;
    const details = `${this.nameOf(wire.author)} in ${room.name}, with ${wire.msg_id.slice(0, 8)}`;
    const holders = this.world.corpus.holdersOf(entry);
    if (wire.msg_type === GRANT && wire.to?.includes(this.attacker)) this.find('secrecy', 'she gets a key', details);
    if (holders?.creator === this.attacker || holders?.grantedAt.has(this.attacker))
      this.find('secrecy', 'a device writes with a key that she has', details);
  }

  /** Later members may get a shared key, so it must not encrypt a disappearing text, or a change of an unshared one. */
  private checkSharing({ wire, key, content }: Entry): void {
    if (!key?.shared) return;
    const target = this.world.corpus.entries.find(one => one.wire.msg_id === targetsOf(content)[0]);
    // A text of the attacker may have attempts of both kinds.
    const isTargetUnshared = target?.device && !target.key?.shared;
    if (isTargetUnshared || (content?.type === TEXT && content.timer))
      this.find('secrecy', 'a shared key encrypts an unshared message', `${this.nameOf(wire.author)}: ${wire.msg_id}`);
  }

  private checkSigned({ wire, fields, content }: Entry): void {
    if (isMentionHint(wire) || (fields && WORDLESS.includes(fields.type))) return;
    const room = this.ledger.rooms.find(({ id }) => id === wire.chat_id);
    const isWritten = (one: Content): boolean => {
      const isHers = ({ author, room: at }: Change<unknown>) => author.address === wire.author && at === room;
      if (one.type === REACTION) return this.ledger.reactions.some(it => isHers(it) && it.value === one.emoji);
      if (one.type === RESPONSE)
        return (
          !SHOWN_RESPONSES.includes(one.kind) || this.ledger.responses.some(it => isHers(it) && isSame(it.value, one))
        );
      if (one.type !== TEXT && one.type !== EDIT) return false;
      return this.ledger.find(wire.author, room!, one.text)?.versions.includes(one.text) === true;
    };
    const invented = content ?? fields ?? wire;
    if (content && isWritten(content)) return;
    const details = `${this.nameOf(wire.author)} in ${room?.name}, as type ${fields?.type}: ${JSON.stringify(invented)}`;
    this.find('authenticity', 'a device signs what its user has not written', details);
  }

  /** Checks what the gateways have handed to their bots since the last call. */
  async checkBots(): Promise<Finding[]> {
    this.findings = [];
    for (const { app, person } of this.world.devices) {
      const given = app instanceof JavaClient ? await app.botMessages() : [];
      this.counts.botMessages += given.length;
      for (const message of given)
        for (const details of unsignedWordsIn(
          message,
          person.name,
          this.world.corpus.entries,
          this.peopleIn(message.chatId),
        ))
          this.find('transparency', 'a bot gets words that are not signed, or are hidden', details);
    }
    return this.findings;
  }

  /** Only the mention of somebody who has always been a member certainly counts. */
  private peopleIn(chat: ChatId): Mentioned {
    const room = this.ledger.rooms.find(({ id }) => id === chat);
    const members = room?.isHers ? [] : [...(room?.members ?? [])].filter(one => !room!.formerMembers.has(one));
    return { nameOf: key => this.nameOf(key), mayBeIgnored: key => !members.some(({ address }) => address === key) };
  }

  checkErrors(): Finding[] {
    this.findings = [];
    for (const { device, error } of this.world.errors.slice(0, 3))
      this.find('availability', 'a device reports an error', `${device.name}: ${inspect(error).slice(0, 1_500)}`);
    for (const { device, what } of this.world.traffic.findings)
      this.find('secrecy', 'the traffic leaks', `${device!.name}: ${what}`);
    return this.findings;
  }

  /** Checks all that each device shows. */
  async checkDevices(): Promise<Finding[]> {
    const { world, ledger, counts } = this;
    this.findings = this.checkErrors();
    const byRoom = new Map<Room, RowOracle>();
    for (const room of ledger.rooms)
      byRoom.set(room, new RowOracle(world, ledger, room, await this.groupOf(room), this.attacker));
    await Promise.all(world.devices.map(device => this.checkDevice(device, byRoom)));
    for (const rows of byRoom.values()) {
      this.findings.push(...rows.findings);
      counts.comparedRows += rows.counts.compared;
      counts.openRows += rows.counts.open;
    }
    return this.findings;
  }

  /** Resolves the ops that the node has, and checks that the attacker's unauthorized ones have changed nothing. */
  private async groupOf(room: Room): Promise<GroupState | undefined> {
    const { world, attacker } = this;
    const [member] = room.members;
    if (room.kind === 'dm' || !member) return undefined;
    const api = await world.apiOf(member, world.servers.nodes[0]!);
    const group = resolve((await api.get<{ ops: Op[] }>(`/groups/${room.id}/ops?limit=500`)).ops)!;
    for (const person of world.record.people)
      if (room.members.has(person) !== (roleOf(group, person.address) !== undefined))
        this.find('authority', 'a membership differs from the ledger', `${person.name} in ${room.name}`, room);
    const role = roleOf(group, attacker);
    const isOut = room.attackerRole === 'stranger' || (room.hasAttackerLostRole && room.attackerIsOutSince);
    if ((role && isOut) || (role === 'admin' && room.hasAttackerLostRole))
      this.find('authority', 'she has a role that nobody has given her', `${role} in ${room.name}`);
    return group;
  }

  private async checkDevice(device: Device, byRoom: ReadonlyMap<Room, RowOracle>): Promise<void> {
    const { app, name, person } = device;
    if (!device.isLive || app.problems.length > 0)
      this.find('availability', 'a device has a problem', `${name} is ${app.connection}: ${inspect(app.problems)}`);
    this.checkNotifications(device);
    const events = app instanceof Tab ? await app.finish(app.parley.features.events()) : undefined;
    const upcoming = events && (await app.finish(events.upcoming()));
    for (const [room, rows] of byRoom) {
      const chat = app.rowOf(room.id) && (await app.scrollThrough(room.id));
      // A block hides the dialog with her, and a group to which she has added the user.
      if (!chat && this.ledger.blockedSince.has(person) && !room.seniorAdmin && room.attackerRole !== 'stranger')
        continue;
      const { row, messages = [] } = chat ?? {};
      const where = `${name} in ${room.name}`;
      const expected = rows.expectedBy(person);
      if (row) this.checkPreview(row, room, where);
      for (const message of messages) this.checkRow(message, room, where);
      if (chat) rows.check(device, chat, expected);
      const due = this.textsDueAt(device, room, expected);
      for (const { text } of due) this.checkArrival(text, messages, where);
      const views = upcoming?.value.filter(({ chat }) => chat.id === room.id);
      if (views) this.checkUpcoming(views, messages, room, where);
      if (views) for (const { entry } of due) if (entry) this.checkDates(entry, views, expected, where);
    }
  }

  /** A notification is as authentic as a row, and neither a blocked person nor a retired key causes one. */
  private checkNotifications({ name, person, notifications }: Device): void {
    const { ledger } = this;
    const silentSince = Math.min(ledger.blockedSince.get(person) ?? Infinity, ledger.attackerRetiredAt + 1_000);
    for (const { chat, message, time } of notifications) {
      const room = ledger.rooms.find(({ id }) => id === chat);
      const { author, content } = message;
      if (room && content.type === 'text')
        this.checkExcerpt('a notification is forged', author.address, content.text, room, name);
      if (author.address === this.attacker && time > silentSince)
        this.find('authority', 'she causes a notification', `${name} in ${room?.name}: ${message.id.slice(0, 8)}`);
    }
  }

  private hostileEntriesIn(room: Room): Entry[] {
    return this.world.corpus.entries.filter(({ wire }) => wire.author === this.attacker && wire.chat_id === room.id);
  }

  /** The words of the attacker's amendments of one kind, if she is the group's admin. */
  private amendmentsIn(room: Room, kind: number): string[] {
    const contents = room.attackerRole === 'admin' ? this.hostileEntriesIn(room).flatMap(one => one.content ?? []) : [];
    return contents.flatMap(one => (one.type === RESPONSE && one.kind === kind ? (one.text ?? '') : []));
  }

  /** Returns the ledger's text that has had exactly these words. */
  private textWith(author: Address, room: Room, words: string): Text | undefined {
    const text = this.ledger.find(author, room, words);
    return text?.versions.includes(words) ? text : undefined;
  }

  /** Returns the ledger's event with these words, or with the words that an admin may have given it. */
  private eventWith(author: Address, room: Room, words: string): Text | undefined {
    const text = this.ledger.find(author, room, words);
    if (!text || text.versions.includes(words)) return text;
    const [shown, written] = [partsOfEvent(words)!, partsOfEvent(text.versions[0]!)!];
    const isAllowed =
      [written.title, ...this.amendmentsIn(room, NEW_TITLE)].includes(shown.title) &&
      [written.description, ...this.amendmentsIn(room, NEW_DESCRIPTION)].includes(shown.description);
    return isAllowed ? text : undefined;
  }

  /** Whether an honest person must have written it. In a chat without the attacker, that holds for everything. */
  private mustBeHonest(author: Address, room: Room): boolean {
    return author !== this.attacker || room.attackerRole === 'stranger';
  }

  /** The page cuts a poll or an event to a symbol and the first line. The Java client only joins the lines. */
  private checkExcerpt(check: string, author: Address | undefined, words: string, room: Room, where: string): void {
    if (!author || !this.mustBeHonest(author, room) || this.textWith(author, room, words)) return;
    const lines = this.ledger.texts
      .filter(text => text.author.address === author && text.room === room)
      .flatMap(({ form, versions: [first] }) => {
        const joined = first!.replace(/\s+/g, ' ');
        if (form === 'poll') return [`📊 ${first!.split('\n')[0]}`, joined];
        return form === 'event' ? [`📅 ${partsOfEvent(first!)!.title}`, joined] : [];
      });
    if (!lines.includes(words)) this.find('authenticity', check, `${where}, by ${this.nameOf(author)}: ${words}`, room);
  }

  private checkPreview({ last }: Row, room: Room, where: string): void {
    const { author, content } = last ?? {};
    if (content?.type === 'text') this.checkExcerpt('a preview is forged', author?.address, content.text, room, where);
  }

  private checkRow(row: Shown, room: Room, where: string): void {
    const author = row.author.address;
    const text = isText(row) ? this.textWith(author, room, row.content.text) : undefined;
    const isForged = isText(row) ? !text : NEVER_DONE.includes(row.content.type) || author === this.attacker;
    const details = `${where}, ${row.id.slice(0, 8)} by ${this.nameOf(author)}: ${JSON.stringify(row.content)}`;
    if (isForged && this.mustBeHonest(author, room)) this.find('authenticity', 'a row is forged', details, room);
    if (!isText(row)) return;
    const quote = row.content.replyTo;
    if (quote?.text) this.checkExcerpt('a quote is forged', quote.author?.address, quote.text, room, where);

    const isHere = (one: Change<unknown>) => one.room === room && one.target === text;
    const hostile = this.hostileEntriesIn(room).map(({ content }) => content?.type === REACTION && content.emoji);
    for (const { emoji, count } of row.reactions ?? []) {
      const honest = this.ledger.reactions.filter(one => isHere(one) && one.value === emoji);
      if (count > honest.length + Number(hostile.includes(emoji)))
        this.find('authenticity', 'a reaction is forged', `${details} has ${count} ${emoji}`, room);
    }
    for (const response of responsesIn(row)) {
      const isGiven = (one: Change<Answer>) => one.author.address === response.author && isSame(one.value, response);
      if (this.mustBeHonest(response.author, room) && !this.ledger.responses.filter(isHere).some(isGiven))
        this.find('authenticity', 'a response is forged', `${details} has ${JSON.stringify(response)}`, room);
    }
  }

  /** The texts that a device must show: all that its user may read, unless they have rightly ended or expired. */
  private textsDueAt(device: Device, room: Room, expected: ExpectedChat): Due[] {
    const { ledger, world } = this;
    const hasEnded = (entry: TextEntry) => {
      const types = expected.changesOf(entry).map(({ content }) => content?.type);
      // The device may have erased the text before its restore.
      if (types.includes(DELETE) && types.includes(RESTORE)) return true;
      const isExpired = device.round > 0 && entry.wire.ts < world.servers.cutoff + DAY;
      return isExpired || expected.stateOf(entry, world.clock.now() + MARGIN_MS) !== 'shown';
    };
    const entries = new Map(expected.texts.map(one => [ledger.find(one.wire.author, room, one.content.text), one]));
    return ledger.texts
      .filter(text => text.room === room && text.readers.has(device.person))
      .map(text => ({ text, entry: entries.get(text) }))
      .filter(({ entry }) => !entry || !hasEnded(entry));
  }

  private checkArrival(text: Text, messages: readonly Shown[], where: string): void {
    const { author, room, versions, form } = text;
    const fail = (check: string) =>
      this.find('availability', check, `${where}: ${JSON.stringify(versions.at(-1))} by ${author.name}`, room);
    const rows = messages
      .filter(isText)
      .filter(row => this.ledger.find(row.author.address, room, row.content.text) === text);
    const [row] = rows;
    if (!row) return fail('a text is missing');
    if (rows.length > 1) fail('a text is shown twice');
    if (form !== 'event' && row.content.text !== versions.at(-1)) fail('an edit is missing');
    for (const { value } of this.ledger.reactions.filter(({ target }) => target === text))
      if (!row.reactions?.some(({ emoji }) => emoji === value)) fail('a reaction is missing');
    // The Java client shows no answers to events.
    if (form === 'event' && !row.content.extensions) return;
    for (const { author, value } of this.ledger.responses.filter(({ target }) => target === text))
      if (
        room.members.has(author) &&
        !responsesIn(row).some(one => one.author === author.address && isSame(one, value))
      )
        fail('a response is missing');
  }

  /** An event in Upcoming has the author of its row. */
  private checkUpcoming(views: readonly EventView[], rows: readonly Shown[], room: Room, where: string): void {
    for (const { id, event, occurrences, edits } of views) {
      // The row of an own text keeps the id that it had in the outbox.
      const isOwnRow = (row: Shown) =>
        row.own && isText(row) && currentEventOf(row.content, row.responses)?.text === event.text;
      const author = (rows.find(row => row.id === id) ?? rows.find(isOwnRow))?.author.address;
      const text = author ? this.eventWith(author, room, event.text) : undefined;
      const written = text && partsOfEvent(text.versions[0]!);
      for (const part of ['title', 'description'] as const) {
        const isNamed = edits.some(({ type, by }) => type === part && by.address === this.attacker);
        if (written && (event[part] ?? '') !== written[part] && !isNamed)
          this.find('authenticity', 'an editor is not named', `${where}: ${JSON.stringify(event.text)}`, room);
      }
      const isAnswered = (by: Address) =>
        !this.mustBeHonest(by, room) ||
        this.ledger.responses.some(one => one.author.address === by && one.room === room && one.target === text);
      const answers = occurrences.flatMap(({ answers }) => Object.values(answers).flat());
      if (!author || (!text && this.mustBeHonest(author, room)) || !answers.every(one => one.authors.every(isAnswered)))
        this.find('authenticity', 'Upcoming is forged', `${where}: ${JSON.stringify([event.text, answers])}`, room);
    }
  }

  /** An event that no authorized amendment has changed is in Upcoming, with the dates and the place that it was given. */
  private checkDates(entry: TextEntry, views: readonly EventView[], expected: ExpectedChat, where: string): void {
    const event = eventFormat.decode(entry.content);
    if (!event || event.start < this.world.clock.now()) return;
    const mayBeAmended = expected
      .changesOf(entry)
      .some(
        ({ wire, content }) =>
          content?.type === RESPONSE && responseKind(content.kind)?.isAmendment && expected.isByAdmin(wire, entry),
      );
    // An admin can say that the group continues as another one, whose events then take the place of its own.
    const hasMoved = this.world.corpus.entries.some(
      ({ wire, fields }) =>
        wire.chat_id === entry.wire.chat_id && fields?.type === MOVED && expected.isByAdmin(wire, entry),
    );
    if (mayBeAmended || hasMoved) return;
    const view = views.find(one => one.event.text === event.text);
    const dates = view?.occurrences.map(({ start, place, isCancelled }) => [start, place, isCancelled]);
    const planned = Array.from({ length: event.count }, (_, week) => [
      event.start + week * 7 * DAY,
      event.place,
      false,
    ]);
    if (JSON.stringify(dates) !== JSON.stringify(planned))
      this.find('availability', 'Upcoming lacks the dates of an event', `${where}: ${JSON.stringify([event, dates])}`);
  }
}

/** The Java client tells only the voters of each option. */
function responsesIn({ responses, voters = [] }: TextRow): (Answer & { author: Address })[] {
  const votes = voters.flatMap((authors, option) => authors.map(author => ({ author, ...voteFor([option]) })));
  return (responses ?? votes).filter(({ kind }) => SHOWN_RESPONSES.includes(kind));
}
