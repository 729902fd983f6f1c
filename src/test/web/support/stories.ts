/** Runs a story of the documentation, which the tests in Java run too, through the real message store. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { base64, concat, hex, uint, unhex, utf8 } from 'engine/base/bytes';
import { hashOfPoll, pollFormat, voteFor } from 'engine/features/polls/format';
import {
  type Content,
  decodeContent,
  DELETE,
  EDIT,
  encodeContent,
  REACTION,
  RESPONSE,
  RESTORE,
  TEXT,
  type Text,
  TIMER,
} from 'engine/protocol/content';
import { actionsOn } from 'engine/protocol/conversation/actions';
import { gapBefore } from 'engine/protocol/conversation/gaps';
import { stableIdOf } from 'engine/protocol/conversation/repeats';
import type { Op } from 'engine/protocol/group';
import { decodeFiles } from 'engine/protocol/items';
import { hash, hlcAt, messageIdOf } from 'engine/protocol/records';
import type { ReceivedPurge } from 'engine/protocol/rules/purges';
import { writeTerms } from 'engine/protocol/terms';
import type { Admissions, Message } from 'engine/store/documents';
import { timerOf } from 'engine/store/messages/outgoing';
import { postedOf } from 'engine/store/messages/stored';
import type { MessageId } from 'model';
import { CHAT, type ShownRow, StoreDevice } from './store-device';
import { votesIn } from './votes';

declare const SOURCES: string;

const file = JSON.parse(readFileSync(join(SOURCES, '../../resources/docs/protocol/stories.json'), 'utf8'));

export const { users } = file;

const PEOPLE = Object.keys(users).filter(name => name !== 'all');

const nameOf = (user: string | undefined): string | undefined => Object.keys(users).find(name => users[name] === user);

/** The number comes first, since the store sorts by the first bytes of an id. */
const hashOf = (number: number): string => hex(uint(number, 4)).padEnd(64, '0');

/** A message, an op or a fact that reaches the device. */
export interface Step {
  readonly name: string;
  readonly isFact?: true;
  /** The name of a step that comes first on every device. */
  readonly follows?: string | undefined;
  /** When the story says that it arrives. */
  readonly receivedAt?: number | undefined;
  run(device: StoreDevice): Promise<void>;
}

/** The value of a term, which a story may also give as bytes. */
const termOf = (value: any, encode: (value: any) => Uint8Array): Uint8Array | undefined =>
  value === undefined ? undefined : value.hex ? unhex(value.hex.repeat(value.times)) : encode(value);

const isSet = (value: unknown): boolean =>
  Array.isArray(value) ? value.length > 0 : value !== undefined && value !== false;

export class Story {
  static readonly all: Story[] = file.stories.map((json: any) => new Story(json));

  constructor(private readonly json: any) {}

  get name(): string {
    return this.json.name;
  }

  get steps(): Step[] {
    const { messages, ops = [], blocked = [], successors = {}, retired = {}, purges = [], strangers } = this.json;
    const fact = (name: string, run: Step['run']): Step => ({ name, isFact: true, run });
    return [
      ...ops.map((op: any): Step => ({ name: op.name, run: device => device.addOps(this.opOf(op)) })),
      ...blocked.map((name: string) => fact(`block of ${name}`, device => device.setBlocked(users[name], true))),
      ...Object.entries<string>(successors).map(([old, next]) =>
        fact(`successor of ${old}`, device => device.setSuccessor(users[old], users[next])),
      ),
      ...Object.entries<number>(retired).map(([name, since]) =>
        fact(`retirement of ${name}`, device => device.setRetired(users[name], since)),
      ),
      ...(strangers ? [fact('roster', device => device.setAdmissions(this.admissions))] : []),
      ...purges.map((purge: any, i: number) =>
        fact(`purge ${i}`, device => device.setPurge(this.purgeOf(purge, i), true)),
      ),
      ...messages.map((message: any) => this.stepOf(message)),
    ];
  }

  /** Plays the steps at intervals, the last one at the story's time, and checks what the device then shows. */
  check(order: readonly Step[], intervalMs: number): Promise<void> {
    const { chat, reader, now, view, timer = 0, description = '', pins = [], erased = [], can = {} } = this.json;
    const peer = users[reader === 'ada' ? 'ben' : 'ada'];
    return StoreDevice.run(
      users[reader],
      chat === 'dialog' ? { kind: 'dm', peer } : { kind: this.kind },
      async device => {
        if (chat !== 'dialog') await device.addOps(...file.ops.map((op: any) => this.opOf(op)));
        if (!this.json.strangers) await device.setAdmissions(this.admissions);
        for (const [i, step] of order.entries()) {
          await step.run(device);
          const time = now - intervalMs * (order.length - 1 - i);
          device.setTime(time);
          // A device fetches the roster before it erases, and has what it has received by then.
          if (!order.slice(i + 1).some(({ isFact, receivedAt = Infinity }) => isFact ?? receivedAt <= time))
            await device.erase();
        }

        const { facts } = device;
        const rows = await device.shown();
        const actionsOf = ({ row, view: shown }: ShownRow): string =>
          Object.entries(actionsOn(postedOf(row), shown, facts))
            .flatMap(([action, isAllowed]) => (isAllowed ? action : []))
            .join(' ');
        const rowOf = (number: string) => rows.find(({ row }) => this.numberOf(stableIdOf(row)) === Number(number))!;
        assert.deepEqual(
          {
            view: await this.describe(device, rows),
            timer: facts.group?.timer ?? timerOf(device.chat, now),
            description: facts.group?.description ?? '',
            pins: facts.group?.pins.map(({ id }) => this.numberOf(id)) ?? [],
            erased: await this.erasedOn(device),
            can: Object.fromEntries(Object.keys(can).map(number => [number, actionsOf(rowOf(number))])),
            order: order.map(({ name }) => name),
          },
          { view, timer, description, pins, erased, can, order: order.map(({ name }) => name) },
        );
      },
    );
  }

  get now(): number {
    return this.json.now;
  }

  private get kind(): 'group' | 'channel' {
    return this.json.chat === 'channel' ? 'channel' : 'group';
  }

  private get admissions(): Admissions {
    const { strangers = [], network_admins: admins = [] } = this.json;
    return {
      members: PEOPLE.filter(name => !strangers.includes(name)).map(name => users[name]),
      // The creator of a listed group stands for its node.
      nodes: [users.ada],
      admins: admins.map((name: string) => ({ user: users[name], from: '0' })),
    };
  }

  /** A first attempt has the id that its repeat derives for it. */
  private idOf(number: number): MessageId {
    const { messages } = this.json;
    const repeat = messages.find(({ repeats }: any) => repeats?.[0] === number);
    return repeat ? messageIdOf(users[repeat.author], repeat.repeats[1], unhex(hashOf(number))) : hashOf(number);
  }

  private numberOf(id: MessageId | undefined): number | undefined {
    if (!id) return undefined;
    const repeat = this.json.messages.find(({ repeats }: any) => repeats && this.idOf(repeats[0]) === id);
    return repeat ? repeat.repeats[0] : parseInt(id.slice(0, 8), 16);
  }

  private stepOf(message: any): Step {
    const { id, author, ts, stamp = ts, received = ts } = message;
    return {
      name: String(id),
      receivedAt: message.received,
      // A retirement applies from its receipt at the earliest.
      follows: stamp > this.json.retired?.[author] ? `retirement of ${author}` : undefined,
      run: device => {
        device.setTime(Math.min(received, this.now));
        return device.receive(this.messageOf(message));
      },
    };
  }

  private messageOf(message: any): Message {
    const { type, text, control } = encodeContent(this.contentOf(message));
    return {
      id: this.idOf(message.id),
      author: users[message.author],
      ts: message.ts,
      hlc: hlcAt(message.stamp ?? message.ts),
      type,
      encrypted: !message.plain,
      isErasure: message.erases,
      ...(message.unreadable ? { text: '', control: '', closed: 'waiting' } : { text, control: base64(control) }),
    };
  }

  private contentOf(message: any): Content {
    const { type, text, timer, markdown, forwarded, previous, repeats, poll, item } = message;
    const mentions = message.mentions?.map(([start, end, name]: any) => ({ start, end, user: users[name] }));
    const [target, targets] = [this.idOf(message.target ?? 0), message.targets?.map((one: number) => this.idOf(one))];
    if (type === REACTION) return { type, target, emoji: text };
    if (type === RESPONSE) {
      const { kind, sub_key: subKey, payload, options } = message;
      const answer = options ? voteFor(options) : { kind, subKey, payload };
      return { type, target, ...answer, hash: this.pollHashOf(message.seen ?? message.target) };
    }
    if (type === EDIT) return { type, target, text, markdown, mentions };
    if (type === DELETE) return { type, targets, isCopy: message.copy };
    if (type === RESTORE) return { type, targets };
    if (type === TIMER) return { type, seconds: timer };
    return {
      ...{ type, text, timer, markdown, mentions, forwarded },
      // Only a poll's item is written. The rest is read from the text.
      extensions: poll
        ? pollFormat.encode({ question: '', options: [], several: poll === 'several' }).extensions
        : item && base64(unhex(file[item])),
      replyTo: message.reply_to && this.idOf(message.reply_to),
      files: message.file && decodeFiles(unhex(file.file)),
      previous: previous && { id: this.idOf(previous[0]), ts: previous[1] },
      repeats: repeats && { digest: hashOf(repeats[0]), ts: repeats[1] },
    };
  }

  /** Zeros if the message is no poll. */
  private pollHashOf(number: number): string {
    const message = this.json.messages.find(({ id }: any) => id === number);
    const poll = pollFormat.decode(decodeContent(encodeContent(this.contentOf(message))) as Text);
    return poll ? hashOfPoll(poll) : hashOf(0);
  }

  private opOf({ name, author, op, target, role = 'member', ts, prev, timer, description, pins }: any): Op {
    const flagOf = (chat: string) => (this.json.chat === chat && op === 'create' ? new Uint8Array() : undefined);
    const pinOf = ([id, pinned]: [number, number]) => concat(unhex(this.idOf(id)), uint(pinned, 8));
    return {
      ...{ op, role, ts, kind: this.kind },
      op_id: hex(hash(name)),
      author: users[author],
      target: users[target],
      hlc: hlcAt(ts),
      prev: prev.map((one: string) => hex(hash(one))),
      terms: writeTerms({
        timer: timer === undefined ? undefined : uint(timer, 4),
        description: termOf(description, utf8),
        pins: termOf(pins, all => concat(...all.map(pinOf))),
        responses: flagOf('channel'),
        listed: flagOf('listed'),
      }),
    };
  }

  private purgeOf({ by, ts, received = ts, records = [], authors = [], chat }: any, index: number): ReceivedPurge {
    return {
      id: hashOf(index),
      by: users[by],
      until: ts,
      receivedAt: received,
      records: records.map((one: number) => this.idOf(one)),
      chats: chat ? [CHAT] : [],
      authors: authors.map((name: string) => users[name]),
    };
  }

  private async describe(device: StoreDevice, rows: readonly ShownRow[]): Promise<object[]> {
    const reported = new Set<MessageId>();
    const described = [];
    for (const { row, view } of rows) {
      const text = view.content?.type === TEXT ? view.content : undefined;
      const previous = text?.previous?.id ?? '';
      const [isStored, changes = []] = [!!(await device.message(previous)), await device.waitingFor(previous)];
      // Two devices of one user can name the same text. It is reported once.
      const has = (id: MessageId): boolean => isStored || reported.has(id);
      const missing = gapBefore(row, view, has, () => changes, device.facts, this.now);
      if (missing) reported.add(missing.id);
      const fields = {
        id: this.numberOf(stableIdOf(row)),
        state: view.state !== 'shown' && view.state,
        admin: nameOf(view.admin),
        edited: view.editedAt,
        erase: view.eraseAt,
        missing: this.numberOf(missing?.id),
        mentions_reader: view.mentionsUser,
        reactions: view.reactions.counts.map(({ emoji, count, own }) => [emoji, count, own]),
        votes: votesIn(view)?.byOption.map(voters => voters.map(nameOf)),
        text: text?.text,
        reply_to: this.numberOf(text?.replyTo),
        file: !!text?.files,
        forwarded: text?.forwarded,
        markdown: text?.markdown,
        mentions: text?.mentions?.map(({ start, end, user }) => [start, end, nameOf(user)]),
        timer: view.content?.type === TIMER && view.content.seconds,
      };
      described.push(Object.fromEntries(Object.entries(fields).filter(([, value]) => isSet(value))));
    }
    return described;
  }

  /** The erased texts, with their changes other than deletes that are stored nowhere. */
  private async erasedOn(device: StoreDevice): Promise<number[]> {
    const erased: number[] = [];
    for (const { id, type, target = id, targets = [target] } of this.json.messages) {
      const text = await device.message(this.idOf(targets[0]));
      const changes = [...(text?.changes ?? []), ...((await device.waitingFor(this.idOf(targets[0]))) ?? [])];
      const isKept = text?.text || changes.some(one => one.id === this.idOf(id));
      if (type !== DELETE && type !== RESTORE && text?.erased && !isKept) erased.push(id);
    }
    return erased.sort((a, b) => a - b);
  }
}

/** All orders in which steps can reach a device. */
export function* ordersOf(steps: readonly Step[]): Generator<Step[]> {
  if (steps.length === 0) yield [];
  for (const step of steps.filter(({ follows }) => !steps.some(({ name }) => name === follows)))
    for (const rest of ordersOf(steps.filter(one => one !== step))) yield [step, ...rest];
}
