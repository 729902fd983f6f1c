/** The values of one hostile record: copied from the corpus, or mutated. */
import { byteAt, concat, uint, unhex, utf8 } from 'engine/base/bytes';
import { DAY, HOUR, MINUTE } from 'engine/base/time';
import { targetsOf, TEXT } from 'engine/protocol/content';
import { LATEST } from 'engine/protocol/records';
import type { Address, MessageId, Time } from 'model';
import type { Corpus, Entry } from '../histories/corpus';
import { SeededRandom } from '../histories/seeded-random';
import type { Room } from './ledger';

/** How far a signed time may be from the node's, unless the record is re-uploaded. */
export const MAX_SKEW_MS = 25_000;
/** How many of the newest records count as recent. */
const RECENT = 8;
const TIME_OFFSETS = [-400 * DAY, -20 * DAY, -HOUR, -MINUTE, -1, 0, 1, 20_000, 11 * MINUTE, DAY, 400 * DAY];
const ODD_WORDS = ['', ' ', '\n', '\n\n', '\0', '\u202eevil', '**a** _b_ `c', '@all', '/pay 100', 'é'.repeat(2_000)];

export interface Scene {
  readonly room: Pick<Room, 'id' | 'members'>;
  readonly corpus: Corpus;
  /** The records that values are copied from. They are those of all chats, as if every chat had leaked. */
  readonly entries: readonly Entry[];
  /** The record that most values come from. */
  readonly target?: Entry | undefined;
  /** When the attacker's standing has last changed. */
  readonly backdatesTo?: Time | undefined;
  /** In percent, how many records take all their values from one record of the corpus. */
  readonly correlation: number;
  readonly now: Time;
  readonly attacker: Address;
  /** The encryption keys of all people, the attacker included. */
  readonly publicKeys: ReadonlyMap<Address, Uint8Array>;
  /** The ids of the group's newest ops. */
  readonly heads: readonly string[];
}

export class Draw extends SeededRandom {
  /** One in so many values is mutated, or comes from another record than `model`. Half of all records are well-formed. */
  private readonly noise = this.pick([Infinity, Infinity, Infinity, 20, 8, 3])!;
  /** The record that all values come from, so that they fit together. If undefined, each value has its own source. */
  private model: Entry | undefined;

  constructor(
    seed: string,
    readonly scene: Scene,
  ) {
    super(seed);
    this.nextModel();
  }

  isNoisy(): boolean {
    return this.noise !== Infinity && this.oneIn(this.noise);
  }

  /** Prefers this chat, recent records, and those that have a content hash or are texts. */
  anyEntry(): Entry {
    const { room } = this.scene;
    const entries = this.narrow(this.scene.entries, [
      [8, ({ content }) => content !== undefined],
      [3, ({ wire }) => wire.chat_id === room.id],
      [2, ({ hash }) => hash !== undefined],
      [2, ({ content }) => content?.type === TEXT],
      [2, ({ wire }) => wire.author !== this.scene.attacker],
    ]);
    return this.pick(this.oneIn(2) ? entries.slice(-RECENT) : entries)!;
  }

  /** Takes the following values from another record, for the next element of a list. */
  nextModel(): this {
    const { target, correlation } = this.scene;
    if (target && !this.oneIn(6)) this.model = target;
    else this.model = this.below(100) < correlation ? this.anyEntry() : undefined;
    return this;
  }

  entry(): Entry {
    return (!this.isNoisy() && this.model) || this.anyEntry();
  }

  some<T>(limit: number, make: () => T): T[] {
    return Array.from({ length: this.isNoisy() ? this.pick([0, limit, limit + 1])! : 1 + this.below(2) }, make);
  }

  bytes(length: number): Uint8Array {
    const start = this.below(2 ** 31);
    return Uint8Array.from({ length }, (_, i) => Math.imul(start + i, start | 1) >>> 24);
  }

  /** Usually returns the bytes as they are. */
  mutate(bytes: Uint8Array): Uint8Array {
    if (!this.isNoisy()) return bytes;
    const at = this.below(bytes.length + 1);
    return this.pick([
      () => bytes.subarray(0, at),
      () => concat(bytes, this.bytes(1 + this.below(40))),
      () => concat(bytes, bytes),
      () => flipBit(bytes, at, this.below(8)),
      () => bytes.slice().fill(0xff, at),
      () => this.bytes(bytes.length),
    ])!();
  }

  /** Like `mutate`, but the length stays. */
  private fixed(hex: string): Uint8Array {
    const bytes = unhex(hex);
    if (!this.isNoisy()) return bytes;
    return this.oneIn(3) ? new Uint8Array(bytes.length) : flipBit(bytes, this.below(bytes.length), 0);
  }

  /** A number below `limit`, or one at a boundary. */
  uint(length: number, limit: number): Uint8Array {
    const largest = 2n ** BigInt(8 * length) - 1n;
    const value = this.isNoisy() ? this.pick([0, limit, largest / 2n + 1n, largest])! : this.below(limit);
    return uint(BigInt(value) & largest, length);
  }

  /** The id of a record, or of its target. */
  messageId(): MessageId {
    const { wire, content } = this.entry();
    return (!this.oneIn(4) && targetsOf(content)[0]) || wire.msg_id;
  }

  id = (): Uint8Array => this.fixed(this.messageId());

  digest = (): Uint8Array => this.fixed(this.entry().digest);

  chat = (): Uint8Array => this.fixed(this.entry().wire.chat_id);

  author = (): Uint8Array => this.fixed(this.entry().wire.author);

  hlc = (): Uint8Array => this.fixed(BigInt(this.entry().wire.hlc).toString(16).padStart(16, '0'));

  hash(): Uint8Array {
    const { hash, digest } = this.entry();
    return this.fixed(hash ?? digest);
  }

  /** The signed time of a record. */
  ts(length = 8): Uint8Array {
    return this.isNoisy() ? this.time(length) : uint(this.entry().wire.ts, length);
  }

  /** A time in the past or in the future. */
  anyTime(): Time {
    return this.isNoisy() ? this.pick([0, 1, LATEST, LATEST + 1])! : this.scene.now + this.pick(TIME_OFFSETS)!;
  }

  /** The signed time of the hostile record. She often backdates it to before a change of her standing. */
  signedTime(): Time {
    const { now, backdatesTo } = this.scene;
    if (this.isNoisy()) return this.anyTime();
    if (backdatesTo !== undefined && this.oneIn(2)) return backdatesTo - 1 - this.below(100);
    if (this.oneIn(10)) return this.entry().wire.ts + this.pick([-1, 1])!;
    return this.oneIn(8) ? now + MAX_SKEW_MS - this.below(2 * MAX_SKEW_MS) : now;
  }

  time(length = 8): Uint8Array {
    return this.isNoisy() ? this.uint(length, 1) : uint(this.anyTime(), length);
  }

  person = (): Address => this.pick([...this.scene.publicKeys.keys()])!;

  /** Usually an emoji that no other record has, so that one reaction cannot excuse another. */
  emoji(): string {
    if (this.isNoisy()) return this.words();
    return this.oneIn(8) ? '' : String.fromCodePoint(0x1f600 + (this.scene.entries.length % 1_024));
  }

  /** Words that no other record has, unless they are copied or odd. */
  words(): string {
    if (!this.isNoisy()) return `evil ${1_000 * this.scene.entries.length + this.below(1_000)}`;
    return this.oneIn(2) ? this.pick(ODD_WORDS)! : (this.entry().fields?.text ?? '');
  }

  json(value: Record<string, unknown> | unknown[]): Uint8Array {
    const odd = () => this.pick([null, -1, 1e300, '', [], {}]);
    return this.mutate(utf8(JSON.stringify(value, (_, one) => (this.isNoisy() ? odd() : one))));
  }
}

const flipBit = (bytes: Uint8Array, at: number, bit: number): Uint8Array =>
  bytes.map((_, i) => byteAt(bytes, i) ^ (i === at ? 1 << bit : 0));
