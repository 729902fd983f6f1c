/** A member with a valid key and without an engine. She signs and encrypts correctly whatever the generators draw. */
import { base64, hex } from 'engine/base/bytes';
import { entropyOf, secretOf, signingKey } from 'engine/features/keys/words';
import { NOT_FOR_READING, TEXT } from 'engine/protocol/content';
import { dialogAudience, groupAudience } from 'engine/protocol/e2ee/audience';
import { type ChatKey, newKey } from 'engine/protocol/e2ee/chat-key';
import { MAX_CONTENT, seal } from 'engine/protocol/e2ee/sealed';
import { membersOf, type Op } from 'engine/protocol/group';
import { NOTHING } from 'engine/protocol/items';
import { dialogId, groupId, hlcAt, messageId, type OpFields, pathOf } from 'engine/protocol/records';
import { resolve } from 'engine/protocol/rules/resolve';
import { keySigner } from 'engine/protocol/signing';
import type { ChatAddress } from 'engine/store/documents';
import { Api, ApiError } from 'engine/sync/node/api';
import { signOp } from 'engine/sync/op-sender';
import { contentOfRecord, type Fields } from 'engine/sync/post';
import type { Address, Time } from 'model';
import { postGrant, type Reader, readerAt, type Writer, writerOf } from '../dialogs';
import { random, TestEnvironment } from '../environment';
import type { Person } from '../histories/record';
import type { World } from '../histories/world';
import type { Corpus } from './corpus';
import { Draw, type Scene } from './draw';
import { type Draft, MESSAGES, OPS, replay, someIds, somePeople, titled } from './generators';
import type { Ledger, Room } from './ledger';

/** How far a signed time may be from the node's, unless the record is re-uploaded. */
const MAX_SKEW_MS = 25_000;

const addressOf = ({ id, kind, members }: Room): ChatAddress => ({
  id,
  kind,
  peer: kind === 'dm' ? [...members][0]!.address : undefined,
});

export class Attacker {
  /** How many of her messages and ops the node has accepted. */
  accepted = 0;
  private readonly heads = new Map<Room, readonly string[]>();
  /** The key that she has last granted to all members of a chat. */
  private readonly keys = new Map<Room, ChatKey>();

  private constructor(
    private readonly world: World,
    private readonly corpus: Corpus,
    private readonly ledger: Ledger,
    private readonly self: Writer,
    private readonly readers: readonly Reader[],
  ) {}

  static async of({ recoveryWords }: Person, world: World, corpus: Corpus, ledger: Ledger): Promise<Attacker> {
    const entropy = entropyOf(recoveryWords);
    const signer = keySigner(await signingKey(entropy));
    const api = new Api(new TestEnvironment(world.clock.now), world.servers.nodes[0]!.url, signer);
    const self = writerOf(api, secretOf(entropy));
    const others = await Promise.all(world.record.people.map(({ address }) => readerAt(api, address)));
    return new Attacker(world, corpus, ledger, self, [self, ...others]);
  }

  get address(): Address {
    return this.self.address;
  }

  draw(seed: string, scene: Pick<Scene, 'room' | 'entries' | 'correlation'>): Draw {
    const publicKeys = new Map(this.readers.map(({ address, publicKey }) => [address, publicKey]));
    const [now, heads] = [this.world.clock.now(), this.heads.get(scene.room) ?? []];
    return new Draw(seed, { ...scene, corpus: this.corpus, now, attacker: this.address, publicKeys, heads });
  }

  async startDialog(person: Person): Promise<void> {
    const [id, name] = [dialogId(this.address, person.address), `her dialog with ${person.name}`];
    const room: Room = { id, name, kind: 'dm', members: new Set([person]), attackerRole: 'member' };
    const both = this.readersOf(room).map(({ address, publicKey }) => [address, publicKey] as const);
    this.ledger.rooms.push(room);
    await this.grantKey(room, dialogAudience(new Map(both)).states.unshared!, false);
  }

  /** Founds a group, and adds most people to it. */
  async found(draw: Draw): Promise<void> {
    const nonce = hex(draw.bytes(16));
    const [id, name] = [groupId(this.address, 'group', nonce), `her group ${this.ledger.rooms.length}`];
    const room: Room = { id, name, kind: 'group', members: new Set(), attackerRole: 'admin' };
    if (!(await this.postOp(room, { op: 'create', nonce, ...titled(draw) }))) return;
    this.ledger.rooms.push(room);
    for (const { address: target } of this.world.record.people)
      if (!draw.oneIn(4)) await this.postOp(room, { op: 'add', target, role: draw.oneIn(4) ? 'admin' : 'member' });
  }

  async sendOp(draw: Draw): Promise<void> {
    await this.postOp(draw.scene.room, draw.pickFrom(OPS)(draw));
  }

  /** @param type a key of `MESSAGES` */
  async send(draw: Draw, type: string): Promise<void> {
    const draft = draw.oneIn(12) ? replay(draw) : { type: Number(type), ...(await MESSAGES[type]![1](draw)) };
    const { room, now } = draw.scene;
    const fields = await this.wrap(draw, draft);
    const ts = draw.isNoisy() ? draw.anyTime() : draw.oneIn(8) ? now + MAX_SKEW_MS - draw.below(2 * MAX_SKEW_MS) : now;
    const what = `type ${draft.type} ${describe(draft, fields)}, signed at ${ts - now} ms`;
    await this.attempt(room, what, () => this.post(room, fields, ts));
    await this.corpus.update();
  }

  /** Encrypts a draft, and may change what the node sees of it: the outer type, the directives and the ciphertext. */
  private async wrap(draw: Draw, draft: Draft & { type: number }): Promise<Fields> {
    const { type, text = '', control = NOTHING, isPlain = false, to, erases, until } = draft;
    const { room } = draw.scene;
    const content = { type, text, control: draw.mutate(control).subarray(0, MAX_CONTENT / 2) };
    const key = isPlain === draw.isNoisy() && (await this.keyFor(draw));
    const outer = key
      ? {
          msg_type: type === TEXT ? TEXT : NOT_FOR_READING,
          text: '',
          control: seal(key, { chat: room.id, author: this.address }, content, random),
        }
      : { msg_type: type, text, control: content.control };
    const changes = [
      () => ({ msg_type: Number(draw.pick(Object.keys(MESSAGES))) }),
      () => ({ control: draw.mutate(outer.control) }),
      () => ({ erases: someIds(draw), to: undefined, until: undefined }),
      () => ({ erases: undefined, to: somePeople(draw) }),
      () => ({ erases: undefined, until: draw.anyTime() }),
    ];
    return { ...outer, to, erases, until, ...((draw.isNoisy() || draw.oneIn(20)) && draw.pick(changes)!()) };
  }

  /** Usually a key that all members have. */
  private async keyFor(draw: Draw): Promise<ChatKey | undefined> {
    const { room } = draw.scene;
    const known = this.corpus.keysOf(room.id);
    if (draw.isNoisy()) return draw.pick([...known, newKey(hex(draw.hash()), 0, draw.oneIn(2), draw.bytes(32))]);
    if (room.attackerRole === 'admin' && !this.keys.has(room)) {
      const group = await this.refresh(room);
      const { states } = groupAudience(group, undefined);
      await this.grantKey(room, (group.history ? states.shared : states.unshared)!, group.history);
    }
    return this.keys.get(room) ?? known[0];
  }

  private readersOf({ members }: Room): Reader[] {
    return this.readers.filter(one => one === this.self || [...members].some(({ address }) => address === one.address));
  }

  private async grantKey(room: Room, state: string, isShared: boolean): Promise<void> {
    const key = newKey(state, this.world.clock.now(), isShared, random(32));
    this.keys.set(room, key);
    this.corpus.addKey(room.id, key);
    await postGrant(this.self, addressOf(room), key.bytes, this.readersOf(room));
  }

  /** A record that the node would find stale is re-uploaded. */
  private async post(room: Room, fields: Fields, ts: Time): Promise<string> {
    const { api, address: author } = this.self;
    const chat = addressOf(room);
    const content = contentOfRecord(chat, fields);
    const { peer_id: node } = await api.node();
    const signature = await api.sign({ record: 'message', content }, ts, node);
    const body = { ...fields, control: fields.control.length > 0 ? base64(fields.control) : undefined };
    const msg_id = messageId(author, ts, content);
    const wire = {
      ...{ ...body, ...signature, msg_id, chat_id: chat.id, kind: chat.kind, peer: chat.peer },
      ...{ author, ts, hlc: hlcAt(ts), origin: node },
    };
    if (Math.abs(ts - this.world.clock.now()) <= MAX_SKEW_MS) {
      const path = `${pathOf(chat)}/messages`;
      const write = { ...signature, method: 'POST', path, body: JSON.stringify(body), ts, node } as const;
      wire.hlc = (await api.write<{ hlc: string }>(write)).hlc;
    } else {
      const { results } = await api.post<{ results: { code?: string }[] }>('/records', { messages: [wire] });
      if (results[0]!.code) throw new ApiError(200, 'refused', results[0]!.code, 0, undefined, []);
    }
    this.corpus.add(wire);
    return msg_id;
  }

  private async postOp(room: Room, change: Pick<OpFields, 'op'> & Partial<OpFields>): Promise<boolean> {
    const { api } = this.self;
    const name = this.world.record.people.find(({ address }) => address === change.target)?.name;
    const isDone = await this.attempt(room, `the op ${JSON.stringify({ ...change, target: name })}`, async () => {
      if (change.op !== 'create') await this.refresh(room);
      const op = {
        target: this.address,
        role: 'member',
        kind: 'group',
        prev: this.heads.get(room),
        ...change,
      } as const;
      const { id, signed } = await signOp(api, room.id, op);
      await api.post(`/groups/${room.id}/ops`, { ops: [signed] });
      return id;
    });
    if (!isDone) return false;
    this.ledger.membershipChanges++;
    this.keys.delete(room);
    await this.refresh(room);
    return true;
  }

  /** Fetches a group's ops, and tells the ledger who is in it. */
  private async refresh(room: Room) {
    const { ops } = await this.self.api.get<{ ops: Op[] }>(`/groups/${room.id}/ops?limit=500`);
    const group = resolve(ops)!;
    const members = membersOf(group);
    this.heads.set(room, group.heads);
    for (const person of this.world.record.people) {
      if (members.has(person.address)) room.members.add(person);
      else this.ledger.remove(room, person);
    }
    return group;
  }

  /** Logs a record with its id or the node's refusal, and returns whether the node has accepted it. */
  private async attempt(room: Room, what: string, post: () => Promise<string>): Promise<boolean> {
    try {
      this.world.tell(`She sends ${(await post()).slice(0, 8)} to ${room.name}: ${what}`);
      this.accepted++;
      return true;
    } catch (error) {
      if (!(error instanceof ApiError) || error.status >= 500) throw error;
      this.world.trace(`She is refused in ${room.name} with "${error.message}": ${what}`);
      return false;
    }
  }
}

function describe({ text, control }: Draft, { msg_type, to, erases, until }: Fields): string {
  const short = (ids?: readonly string[]) => ids?.map(id => id.slice(0, 8));
  const inner = { text: text?.slice(0, 60), control: control && hex(control).slice(0, 160) };
  return JSON.stringify({ ...inner, outer: msg_type, to: short(to), erases: short(erases), until });
}
