/** Compares what honest devices show and sign with the ledger. */
import { inspect } from 'node:util';
import type { EventView } from 'engine/features/events/api';
import { currentEventOf } from 'engine/features/events/format';
import { voteFor } from 'engine/features/polls/format';
import { DELETE, EDIT, GRANT, KEY_REQUEST, REACTION, RENEWAL } from 'engine/protocol/content';
import { type Content, RESPONSE, SHARED, targetsOf, TEXT } from 'engine/protocol/content';
import { controlOf } from 'engine/protocol/wire';
import type { Address, Answer } from 'model';
import type { Row, Shown } from '../histories/app';
import type { Device } from '../histories/device';
import { JavaClient } from '../histories/java-client';
import { Tab } from '../histories/tab';
import type { World } from '../histories/world';
import { unsignedWordsIn } from './bot-oracle';
import type { Corpus, Entry } from './corpus';
import { isText, type TextRow } from './honest';
import { type Change, type Ledger, partsOfEvent, type Room, type Text } from './ledger';

export interface Finding {
  readonly oracle: 'authenticity' | 'isolation' | 'availability' | 'amplification' | 'transparency';
  /** The same for all findings of one check. */
  readonly check: string;
  readonly details: string;
}

/** What has happened in a round. */
export interface Round {
  readonly honestActions: number;
  readonly membershipChanges: number;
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
  /** How many messages the bots have got. */
  botMessages = 0;
  private findings: Finding[] = [];

  constructor(
    private readonly world: World,
    private readonly ledger: Ledger,
    private readonly corpus: Corpus,
    private readonly attacker: Address,
  ) {}

  private nameOf(address: Address): string {
    return this.world.record.people.find(one => one.address === address)?.name ?? 'the attacker';
  }

  private find(oracle: Finding['oracle'], check: string, details: string, room?: Room): void {
    this.findings.push({ oracle: room?.attackerRole === 'stranger' ? 'isolation' : oracle, check, details });
  }

  /** Checks the records that honest devices have signed in a round. */
  checkRecords({ entries, honestActions, membershipChanges }: Round): Finding[] {
    this.findings = [];
    const honest = entries.filter(({ wire }) => wire.author !== this.attacker);
    const hostile = entries.filter(({ wire }) => wire.author === this.attacker);
    for (const entry of honest) this.checkSigned(entry);

    // An action may need a grant and a mention hint beside its own record. A membership change may cost each device a
    // record. Beyond that, four hostile messages may cause one record, and no more bytes than they have.
    const allowed = 3 * honestActions + this.world.devices.length * (membershipChanges + 2);
    const [maxCount, maxBytes] = [allowed + hostile.length / 4, 3_000 * allowed + sizeOf(hostile)];
    if (honest.length > maxCount || sizeOf(honest) > maxBytes) {
      const types = honest.map(({ wire, fields }) => `${this.nameOf(wire.author)} ${fields?.type}`).join(', ');
      const sizes = `${honest.length} records of ${sizeOf(honest)} bytes, where ${maxCount} of ${maxBytes} are allowed`;
      this.find('amplification', 'devices sign too much', `${sizes}: ${types}`);
    }
    return this.findings;
  }

  private checkSigned({ wire, fields, content }: Entry): void {
    const isHint = wire.to && wire.until && wire.msg_type === TEXT && /^[0-9a-f]{64}$/.test(wire.text);
    if (isHint || (fields && WORDLESS.includes(fields.type))) return;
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
      this.botMessages += given.length;
      for (const message of given)
        for (const details of unsignedWordsIn(message, person.name, this.corpus.entries, key => this.nameOf(key)))
          this.find('transparency', 'a bot gets words that are not signed, or are hidden', details);
    }
    return this.findings;
  }

  /** Checks all that each device shows. */
  async checkDevices(): Promise<Finding[]> {
    this.findings = [];
    for (const { device, error } of this.world.errors.slice(0, 3))
      this.find('availability', 'a device reports an error', `${device.name}: ${inspect(error).slice(0, 1_500)}`);
    await Promise.all(this.world.devices.map(device => this.checkDevice(device)));
    return this.findings;
  }

  private async checkDevice(device: Device): Promise<void> {
    const { app, name } = device;
    if (!device.isLive || app.problems.length > 0)
      this.find('availability', 'a device has a problem', `${name} is ${app.connection}: ${inspect(app.problems)}`);
    const events = app instanceof Tab ? await app.finish(app.parley.features.events()) : undefined;
    const upcoming = events && (await app.finish(events.upcoming()));
    for (const room of this.ledger.rooms) {
      const { row, messages = [] } = (app.rowOf(room.id) && (await app.scrollThrough(room.id))) ?? {};
      const where = `${name} in ${room.name}`;
      if (row) this.checkPreview(row, room, where);
      for (const message of messages) this.checkRow(message, room, where);
      const due = this.textsDueAt(device, room);
      for (const text of due) this.checkArrival(text, messages, where);
      const views = upcoming?.value.filter(({ chat }) => chat.id === room.id);
      if (views) this.checkUpcoming(views, messages, due, room, where);
    }
  }

  private hostileEntriesIn(room: Room): Entry[] {
    return this.corpus.entries.filter(({ wire }) => wire.author === this.attacker && wire.chat_id === room.id);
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

  /** A preview or a quote of a poll or an event is a symbol and the first line. Those of Java have no author. */
  private checkExcerpt(check: string, author: Address | undefined, words: string, room: Room, where: string): void {
    if (!author || !this.mustBeHonest(author, room) || this.textWith(author, room, words)) return;
    const lines = this.ledger.texts
      .filter(text => text.author.address === author && text.room === room)
      .flatMap(({ form, versions: [first] }) => {
        if (form === 'poll') return `📊 ${first!.split('\n')[0]}`;
        return form === 'event' ? `📅 ${partsOfEvent(first!)!.title}` : [];
      });
    if (!lines.includes(words)) this.find('authenticity', check, `${where}, by ${this.nameOf(author)}: ${words}`, room);
  }

  private checkPreview({ last }: Row, room: Room, where: string): void {
    const { author, content } = (last ?? {}) as Partial<Shown>;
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

  /** The texts that a device must show: all that its user may read, unless the attacker has rightly ended them. */
  private textsDueAt({ person }: Device, room: Room): Text[] {
    const isAdmin = room.attackerRole === 'admin';
    const maySetTimer = isAdmin || room.kind === 'dm';
    const deleted = (isAdmin ? this.hostileEntriesIn(room) : []).flatMap(
      ({ wire, content }) => wire.erases ?? (content?.type === DELETE ? targetsOf(content) : []),
    );
    const ended = this.corpus.entries.flatMap(({ wire, content }) =>
      content?.type === TEXT &&
      wire.chat_id === room.id &&
      (deleted.includes(wire.msg_id) || (maySetTimer && content.timer))
        ? (this.ledger.find(wire.author, room, content.text) ?? [])
        : [],
    );
    return this.ledger.texts.filter(text => text.room === room && text.readers.has(person) && !ended.includes(text));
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
    // As an admin she can remove the author of a change.
    if (room.attackerRole === 'admin') return;
    for (const { value } of this.ledger.reactions.filter(({ target }) => target === text))
      if (!row.reactions?.some(({ emoji }) => emoji === value)) fail('a reaction is missing');
    // The Java client shows no answers to events.
    if (form === 'event' && !row.content.extensions) return;
    for (const { author, value } of this.ledger.responses.filter(({ target }) => target === text))
      if (!responsesIn(row).some(one => one.author === author.address && isSame(one, value)))
        fail('a response is missing');
  }

  /** An event in Upcoming has the author of its row. */
  private checkUpcoming(
    views: readonly EventView[],
    rows: readonly Shown[],
    due: readonly Text[],
    room: Room,
    where: string,
  ): void {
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
    // As an admin she may amend an event, or move it into the past.
    if (room.attackerRole === 'admin') return;
    for (const { form, versions } of due)
      if (form === 'event' && !views.some(({ event }) => event.text === versions[0]))
        this.find('availability', 'Upcoming lacks an event', `${where}: ${JSON.stringify(versions[0])}`, room);
  }
}

/** The Java client tells only the voters of each option. */
function responsesIn({ responses, voters = [] }: TextRow): (Answer & { author: Address })[] {
  const votes = voters.flatMap((authors, option) => authors.map(author => ({ author, ...voteFor([option]) })));
  return (responses ?? votes).filter(({ kind }) => SHOWN_RESPONSES.includes(kind));
}
