/**
 * The store fuzzer: the hostile generators feed a device's message store directly. Without signatures, encryption and
 * nodes it is fast, and a seed determines everything. No node filters the records, so each rule is the device's own.
 */
import { base64, hex, uint } from 'engine/base/bytes';
import { DAY, HOUR, MINUTE } from 'engine/base/time';
import { eventFormat, hashOfEvent, withText } from 'engine/features/events/format';
import { pollFormat, voteFor } from 'engine/features/polls/format';
import { DELETE, EDIT, encodeContent, NOT_FOR_READING, REACTION, RESPONSE, RESTORE } from 'engine/protocol/content';
import { type Content, type Fields, messageKind, TEXT } from 'engine/protocol/content';
import { encodeErasure, isErasure } from 'engine/protocol/erasure';
import type { Op } from 'engine/protocol/group';
import { NOTHING } from 'engine/protocol/items';
import { type Directive, hlcAt, LATEST, MAX_NAMED, messageContent, messageId } from 'engine/protocol/records';
import { writeTerms } from 'engine/protocol/terms';
import type { WireMessage } from 'engine/protocol/wire';
import type { Message } from 'engine/store/documents';
import { messageOf } from 'engine/sync/reader';
import type { Address, Role, Time } from 'model';
import { Corpus, type Entry, entryOf } from '../../histories/corpus';
import { SeededRandom, type Table } from '../../histories/seeded-random';
import { StoreDevice } from '../../store-device';
import { Draw, MAX_SKEW_MS } from '../draw';
import { firstAttemptOf, isTextEntry, type TextEntry } from '../expected-chat';
import { draftOf, someIds } from '../generators';
import { series, typesOf } from '../series';
import { ADMIN, ATTACKER, type Chat, CREATOR, Ledger, MEMBER, NAMES, READER, SUCCESSOR } from './ledger';
import { StoreOracle } from './oracle';

const STEPS = 80;
/** The types that reach the store. The others have addressees, or are for the exchange of keys. */
const STORED_TYPES = ['0', '3', '10', '11', '12', '13', '14', '19', '22', '200'];
const NEW_TITLE = 8;
const SOME_KEY = { keyId: '', shared: false };
const PUBLIC_KEYS = new Map([...NAMES.keys()].map(key => [key, NOTHING]));

const short = (id: string): string => id.slice(0, 8);

class Search {
  readonly log: string[] = [];
  readonly ledger = new Ledger();
  private readonly oracle = new StoreOracle(this.ledger);
  /** The deliveries of records and ops that have not happened yet. They happen in any order. */
  private readonly inFlight: (() => Promise<void>)[] = [];
  private readonly types: readonly string[];
  /** When the attacker's standing last changed. */
  private lastChange: Time | undefined;

  constructor(
    private readonly rng: SeededRandom,
    private readonly device: StoreDevice,
  ) {
    this.types = typesOf(rng, STORED_TYPES);
  }

  async run(): Promise<void> {
    const { rng, ledger } = this;
    this.wait(0);
    ledger.attacker.isAdmitted = !rng.oneIn(6);
    await this.setAdmissions();
    await this.createChat(rng.pick(['closed group', 'listed group'])!, rng.pick(['admin', 'member'])!);
    await this.createChat(rng.pick(['dialog', 'channel', 'closed group'])!, rng.pick(['admin', 'member', undefined]));
    await this.deliverAll();
    for (const chat of ledger.chats) for (let text = 0; text < 3; text++) this.write(chat);
    for (let step = 0; step < STEPS; step++) {
      this.wait(1_000);
      await rng.pickFrom(this.steps)(rng.pick(ledger.chats)!);
      while (this.inFlight.length > 0 && !rng.oneIn(3)) await this.deliverOne();
    }
    await this.check();
    await this.passTime(8 * DAY);
  }

  private readonly steps: Table<(chat: Chat) => Promise<void> | void> = {
    attack: [14, chat => this.attack(chat)],
    text: [6, chat => this.write(chat)],
    change: [10, chat => this.change(chat)],
    standing: [4, chat => this.changeStanding(chat)],
    check: [2, () => this.check()],
    time: [1, () => this.passTime(this.rng.pick([MINUTE, 2 * HOUR, 4 * DAY, 8 * DAY])!)],
  };

  private wait(ms: number): void {
    this.device.setTime((this.ledger.now += ms));
  }

  private async passTime(ms: number): Promise<void> {
    this.log.push(`${ms / MINUTE} minutes pass`);
    this.wait(ms);
    await this.check();
  }

  private async check(): Promise<void> {
    await this.deliverAll();
    await this.device.erase();
    this.log.push('check');
    await this.oracle.check();
  }

  private deliverOne(): Promise<void> {
    return this.inFlight.splice(this.rng.below(this.inFlight.length), 1)[0]!();
  }

  private async deliverAll(): Promise<void> {
    while (this.inFlight.length > 0) await this.deliverOne();
  }

  private async createChat(kind: Chat['kind'], attackerRole: Role | undefined): Promise<void> {
    const id = String(this.ledger.chats.length + 1).repeat(64);
    const isDialog = kind === 'dialog';
    const about = isDialog ? ({ kind: 'dm', peer: ATTACKER } as const) : { kind: groupKindOf(kind) };
    const chat: Chat = { id, kind, device: await this.device.addChat(id, about), roles: [] };
    this.ledger.chats.push(chat);
    if (isDialog)
      return void chat.roles.push(...[READER, ATTACKER].map(key => ({ key, role: 'member' as const, hlc: '0' })));
    for (const key of [CREATOR, ADMIN]) this.setRole(chat, key, 'admin');
    for (const key of [READER, MEMBER, SUCCESSOR]) this.setRole(chat, key, 'member');
    if (attackerRole) this.setRole(chat, ATTACKER, attackerRole);
  }

  /** Each op descends from all earlier ones, so the ledger needs no resolver. */
  private setRole(chat: Chat, key: Address, role: Role | undefined): void {
    this.wait(1);
    const { now } = this.ledger;
    const number = chat.roles.push({ key, role, hlc: hlcAt(now) });
    const idOf = (n: number) => hex(uint(n, 32));
    const terms =
      chat.kind === 'channel' ? { responses: NOTHING } : chat.kind === 'listed group' && { listed: NOTHING };
    const op: Op = {
      ...{ op_id: idOf(number), author: CREATOR, target: key, role: role ?? 'member', kind: groupKindOf(chat.kind) },
      ...{ ts: now, hlc: hlcAt(now) },
      ...(number === 1
        ? { op: 'create', prev: [], ...(terms && { terms: writeTerms(terms) }) }
        : { op: role ? 'add' : 'remove', prev: [idOf(number - 1)] }),
    };
    this.log.push(`${NAMES.get(key)} becomes ${role ?? 'no member'} in the ${chat.kind} at ${now}`);
    this.inFlight.push(() => {
      this.log.push(`  op ${number} of the ${chat.kind} arrives`);
      return chat.device.addOps(op);
    });
  }

  private setAdmissions(): Promise<void> {
    const members = [...NAMES.keys()].filter(key => key !== ATTACKER || this.ledger.attacker.isAdmitted);
    this.log.push(`the roster ${members.includes(ATTACKER) ? 'has' : 'lacks'} the attacker`);
    return this.device.setAdmissions({ members, nodes: [CREATOR], admins: [] });
  }

  /** Unlike an op, these facts reach the device at once: a retirement applies only from its receipt. */
  private async changeStanding(chat: Chat): Promise<void> {
    const { rng, ledger, device } = this;
    const { attacker, now } = ledger;
    const change = rng.pickFrom({
      role: [6, 'role'],
      block: [2, 'block'],
      key: [2, 'key'],
      purge: [2, 'purge'],
    });
    if (change !== 'block') this.lastChange = now;
    if (change === 'role') {
      const key = rng.oneIn(4) ? MEMBER : ATTACKER;
      const others = (['admin', 'member', undefined] as const).filter(role => role !== ledger.roleIn(chat, key));
      if (chat.kind !== 'dialog') this.setRole(chat, key, rng.pick(others));
    } else if (change === 'block') {
      attacker.isBlocked = !attacker.isBlocked;
      this.log.push(`the attacker is ${attacker.isBlocked ? 'blocked' : 'unblocked'}`);
      await device.setBlocked(ATTACKER, attacker.isBlocked);
    } else if (change === 'purge') {
      await this.purge();
    } else if (!attacker.isAdmitted) {
      attacker.isAdmitted = true;
      await this.setAdmissions();
    } else if (attacker.retiredAt === Infinity) {
      this.log.push(`the attacker's key is retired at ${now}`);
      await device.setRetired(ATTACKER, (attacker.retiredAt = now));
    } else {
      this.log.push("the attacker's key is replaced");
      attacker.isReplaced = true;
      await device.setSuccessor(ATTACKER, SUCCESSOR);
    }
  }

  /** Purges all that the attacker has signed so far, or cancels that. */
  private async purge(): Promise<void> {
    const { purges, now } = this.ledger;
    const covered = { records: [], chats: [], authors: [ATTACKER] };
    const [purge = { id: hex(uint(now, 32)), by: ADMIN, until: now, receivedAt: now, ...covered }] = purges;
    if (!purges.delete(purge)) purges.add(purge);
    this.log.push(`the purge of ${purge.until} is ${purges.has(purge) ? 'in force' : 'cancelled'}`);
    await this.device.setPurge(purge, purges.has(purge));
  }

  private async attack(chat: Chat): Promise<void> {
    const { rng, ledger } = this;
    const { entries } = ledger;
    for (const { type, target } of series(rng, this.types, { entries, chat: chat.id, attacker: ATTACKER })) {
      this.wait(10);
      const { now } = ledger;
      const draw = new Draw(String(rng.below(2 ** 32)), {
        ...{ room: { id: chat.id, members: new Set() }, corpus: new Corpus(), entries, target, correlation: 70, now },
        ...{ backdatesTo: this.lastChange, attacker: ATTACKER, publicKeys: PUBLIC_KEYS, heads: [] },
      });
      const { text = '', control = NOTHING, isPlain = false, ...draft } = await draftOf(draw, type);
      const { erases, until } = draw.oneIn(15)
        ? draw.pick<Directive>([{ erases: someIds(draw) }, { until: draw.anyTime() }])!
        : draft;
      const ts = draw.signedTime();
      const isMalformed =
        (erases && (erases.length === 0 || erases.length > MAX_NAMED)) ||
        (until !== undefined && (until < 1 || until > LATEST));
      if (isMalformed || ts < 1 || ts > now + MAX_SKEW_MS) continue;
      const fields = { type: draft.type, text, control: draw.mutate(control) };
      this.post(chat, ATTACKER, fields, { erases, until, ts, isPlain: isPlain !== draw.isNoisy() });
    }
  }

  private honestAuthorIn(chat: Chat, isText: boolean): Address {
    if (chat.kind === 'dialog') return READER;
    if (isText && chat.kind === 'channel') return ADMIN;
    return this.rng.pick([READER, ADMIN, ADMIN, MEMBER, ...(this.ledger.attacker.isReplaced ? [SUCCESSOR] : [])])!;
  }

  private write(chat: Chat): void {
    const { rng, ledger } = this;
    const [author, text] = [this.honestAuthorIn(chat, true), `text ${ledger.entries.length}.`];
    const form = rng.pick(['plain', 'plain', 'repeated', 'timed', 'poll', 'event'])!;
    const schedule = { start: ledger.now + 3 * DAY, minutes: 90, place: '', count: 2, zone: 'UTC' };
    const { digest, wire } = this.send(chat, author, {
      type: TEXT,
      text,
      ...(form === 'timed' && { timer: rng.pick([30, 3_600, 500_000])! }),
      ...(form === 'poll' && pollFormat.encode({ question: text, options: ['a', 'b', 'c'], several: false })),
      ...(form === 'event' && eventFormat.encode(withText({ ...schedule, title: text }, 'soon'))),
    });
    if (form === 'repeated') this.send(chat, author, { type: TEXT, text, repeats: { digest, ts: wire.ts } });
  }

  /** An honest client may send a change that turns out to be unauthorized, so the author is anybody. */
  private change(chat: Chat): void {
    const { rng, ledger } = this;
    const texts = ledger.entries.filter(isTextEntry).filter(({ wire }) => wire.chat_id === chat.id);
    const text = rng.pick(rng.oneIn(2) ? texts.slice(-4) : texts)!;
    const { author, msg_id: target } = text.wire;
    const [anybody, number] = [this.honestAuthorIn(chat, false), ledger.entries.length];
    const owner = author === ATTACKER ? anybody : author;
    // A client names all attempts that it knows, and a repeat tells it of the first.
    const targets = [...new Set([target, firstAttemptOf(text)])];
    const changes: Table<() => [Address, Content]> = {
      edit: [3, () => [owner, { type: EDIT, target, text: `edit ${number}.` }]],
      reaction: [3, () => [anybody, { type: REACTION, target, emoji: String.fromCodePoint(0x1f400 + (number % 256)) }]],
      response: [4, () => [anybody, this.responseTo(rng.pick(texts.filter(({ hash }) => hash)) ?? text)]],
      'own delete': [1, () => [owner, { type: DELETE, targets }]],
      delete: [2, () => [anybody, { type: DELETE, targets }]],
      restore: [2, () => [anybody, { type: RESTORE, targets }]],
    };
    this.send(chat, ...rng.pickFrom(changes)());
  }

  private responseTo({ wire, content, hash = wire.msg_id }: TextEntry): Content {
    const event = eventFormat.decode(content);
    const answer = event
      ? { kind: NEW_TITLE, subKey: '', payload: '', text: `title ${this.ledger.entries.length}.` }
      : voteFor([this.rng.below(3)]);
    return { type: RESPONSE, target: wire.msg_id, hash: event ? hashOfEvent(event) : hash, ...answer };
  }

  private send(chat: Chat, author: Address, content: Content): Entry {
    this.wait(10);
    const ts = this.ledger.now;
    if (isErasure(content)) {
      const { msg_type: type, erases, ...fields } = encodeErasure(content, []);
      return this.post(chat, author, { type, ...fields }, { erases, ts, isPlain: true });
    }
    const until = content.type === TEXT && content.timer ? ts + content.timer * 1_000 : undefined;
    return this.post(chat, author, encodeContent(content), { until, ts, isPlain: false });
  }

  /** Adds a record to the ledger, and lets it arrive once or twice, perhaps before its key. */
  private post(chat: Chat, author: Address, fields: Fields, more: Directive & { ts: Time; isPlain: boolean }): Entry {
    const { rng, ledger } = this;
    const { ts, erases, until, isPlain } = more;
    const address =
      chat.kind === 'dialog'
        ? ({ kind: 'dm', peer: author === READER ? ATTACKER : READER } as const)
        : { kind: groupKindOf(chat.kind) };
    const record = { chat_id: chat.id, ...address, msg_type: fields.type, text: fields.text, erases, until };
    const msg_id = messageId(author, ts, messageContent({ ...record, control: fields.control }));
    const known = ledger.entries.find(({ wire }) => wire.msg_id === msg_id);
    if (known) return known;
    const hlc = hlcAt(ledger.now - ts > MAX_SKEW_MS ? ts : ledger.now);
    const wire = { ...record, control: base64(fields.control), msg_id, author, ts, hlc, origin: 'node' } as WireMessage;
    const entry = entryOf(wire, fields, isPlain ? undefined : SOME_KEY);
    ledger.entries.push(entry);
    const described = { ...(entry.content ?? { type: fields.type }), isPlain, until, ts, at: ledger.now };
    this.log.push(`${NAMES.get(author)} sends ${short(msg_id)} to the ${chat.kind}: ${JSON.stringify(described)}`);

    const message = { ...messageOf(wire), encrypted: entry.key !== undefined };
    const type = messageKind(message.type).isUnread ? TEXT : NOT_FOR_READING;
    const deliver = (one: Message) => async () => {
      this.log.push(`  ${short(msg_id)} arrives${one.closed ? ' without its key' : ''}`);
      if (!one.closed) ledger.receivedAt.getOrInsert(msg_id, ledger.now);
      await chat.device.receive(one);
    };
    this.inFlight.push(deliver(message));
    if (rng.oneIn(8)) this.inFlight.push(deliver(message));
    if (message.encrypted && rng.oneIn(8))
      this.inFlight.push(deliver({ ...message, type, text: '', control: '', closed: 'waiting' }));
    return entry;
  }
}

const groupKindOf = (kind: Chat['kind']): 'group' | 'channel' => (kind === 'channel' ? 'channel' : 'group');

/** Returns the number of records. The error of a failing seed has all its steps. */
export const searchStore = (seed: number): Promise<number> =>
  StoreDevice.run(READER, { kind: 'group' }, async device => {
    const search = new Search(new SeededRandom(`store ${seed}`), device);
    await search.run().catch(cause => {
      throw new Error([`Seed ${seed} fails: ${cause.message}`, ...search.log].join('\n'), { cause });
    });
    return search.ledger.entries.length;
  });
