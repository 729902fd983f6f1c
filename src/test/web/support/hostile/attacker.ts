/** A member with a valid key and without an engine. She signs and encrypts correctly whatever the generators draw. */
import { base64, hex } from 'engine/base/bytes';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import type { JoinLink } from 'engine/features/network/link';
import { NOT_FOR_READING, TEXT } from 'engine/protocol/content';
import { dialogAudience, groupAudience } from 'engine/protocol/e2ee/audience';
import { type ChatKey, newKey } from 'engine/protocol/e2ee/chat-key';
import { MAX_CONTENT, seal } from 'engine/protocol/e2ee/sealed';
import { membersOf, type Op } from 'engine/protocol/group';
import { NOTHING } from 'engine/protocol/items';
import { dialogId, groupId, hlcAt, messageId, type OpFields, pathOf } from 'engine/protocol/records';
import { resolve } from 'engine/protocol/rules/resolve';
import type { ChatAddress } from 'engine/store/documents';
import { ApiError } from 'engine/sync/node/api';
import { signOp } from 'engine/sync/op-sender';
import { contentOfRecord, type Fields } from 'engine/sync/post';
import type { Address, Time } from 'model';
import { postGrant, type Reader, readerAt, type Writer, writerOf } from '../dialogs';
import { random } from '../environment';
import type { Person } from '../histories/record';
import type { World } from '../histories/world';
import { reupload, signedOp } from '../raw-records';
import { Draw, MAX_SKEW_MS, type Scene } from './draw';
import { type Draft, draftOf, MESSAGES, OPS, someIds, somePeople, titled } from './generators';
import type { Ledger, Room } from './ledger';

const addressOf = ({ id, kind, members }: Room): ChatAddress => ({
  id,
  kind,
  peer: kind === 'dm' ? [...members][0]!.address : undefined,
});

export class Attacker {
  /** How many of her messages and ops the node has accepted. */
  accepted = 0;
  /** Set while she uses a node that does not know that her standing has changed at that time. */
  cutOffAt: Time | undefined;
  private readonly heads = new Map<Room, readonly string[]>();
  /** The key that she has last granted to all members of a chat. */
  private readonly keys = new Map<Room, ChatKey>();

  private constructor(
    private readonly world: World,
    private readonly ledger: Ledger,
    private readonly person: Person,
    private self: Writer,
    private readonly readers: readonly Reader[],
  ) {}

  static async of(person: Person, world: World, ledger: Ledger): Promise<Attacker> {
    const api = await world.apiOf(person, world.servers.nodes[0]!);
    const self = writerOf(api, secretOf(entropyOf(person.recoveryWords)));
    const others = await Promise.all(world.record.people.map(({ address }) => readerAt(api, address)));
    return new Attacker(world, ledger, person, self, [self, ...others]);
  }

  /** Goes on at the second node, which gets nothing from the first one any more. */
  async cutOff(): Promise<void> {
    const { world } = this;
    const node = world.servers.nodes[1]!;
    await world.rest();
    await world.servers.isolate(node);
    this.self = { ...this.self, api: await world.apiOf(this.person, node) };
    this.cutOffAt = world.clock.now();
  }

  /** She then grants new keys, as an honest device does for one that is old. */
  forgetKeys(): void {
    this.keys.clear();
  }

  get address(): Address {
    return this.self.address;
  }

  draw(seed: string, room: Room, scene: Pick<Scene, 'entries' | 'target' | 'correlation'>): Draw {
    const publicKeys = new Map(this.readers.map(({ address, publicKey }) => [address, publicKey]));
    const { corpus, clock } = this.world;
    return new Draw(seed, {
      ...{ ...scene, room, corpus, now: clock.now(), backdatesTo: this.cutOffAt },
      ...{ attacker: this.address, publicKeys, heads: this.heads.get(room) ?? [] },
    });
  }

  async startDialog(person: Person): Promise<void> {
    const [id, name] = [dialogId(this.address, person.address), `her dialog with ${person.name}`];
    const room: Room = {
      id,
      name,
      kind: 'dm',
      members: new Set([person]),
      formerMembers: new Set(),
      attackerRole: 'member',
    };
    const both = this.readersOf(room).map(({ address, publicKey }) => [address, publicKey] as const);
    this.ledger.rooms.push(room);
    await this.grantKey(room, dialogAudience(new Map(both)).states.unshared!, false);
  }

  /** Founds a group, and adds most people to it. */
  async found(draw: Draw): Promise<void> {
    const nonce = hex(draw.bytes(16));
    const [id, name] = [groupId(this.address, 'group', nonce), `her group ${this.ledger.rooms.length}`];
    const room: Room = {
      id,
      name,
      kind: 'group',
      members: new Set(),
      formerMembers: new Set(),
      isHers: true,
      attackerRole: 'admin',
    };
    if (!(await this.postOp(room, { op: 'create', nonce, ...titled(draw) }))) return;
    this.ledger.rooms.push(room);
    for (const { address: target } of this.world.record.people)
      if (!draw.oneIn(4)) await this.postOp(room, { op: 'add', target, role: draw.oneIn(4) ? 'admin' : 'member' });
  }

  async sendOp(room: Room, draw: Draw): Promise<void> {
    await this.postOp(room, draw.pickFrom(OPS)(draw));
  }

  /** Re-uploads a join by a link that has leaked. That would evade the link's limits, so only an admin may do it. */
  async reuploadJoin(room: Room, link: JoinLink, linkOp: string): Promise<void> {
    const { api } = this.self;
    const join = { op: 'add', target: this.address, role: 'member', kind: 'group', prev: [linkOp] } as const;
    const op = await signedOp(api.signedBy(link.signer), room.id, join, this.world.clock.now());
    this.world.tell(`She re-uploads a join of ${room.name}: ${await reupload(api, op)}`);
  }

  /** @param type a key of `MESSAGES` */
  async send(room: Room, draw: Draw, type: string): Promise<void> {
    const draft = await draftOf(draw, type);
    const fields = await this.wrap(room, draw, draft);
    const ts = draw.signedTime();
    const what = `type ${draft.type} ${describe(draft, fields)}, signed at ${ts - draw.scene.now} ms`;
    await this.attempt(room, what, () => this.post(room, fields, ts));
    await this.world.corpus.update();
  }

  /** Encrypts a draft, and may change what the node sees of it: the outer type, the directives and the ciphertext. */
  private async wrap(room: Room, draw: Draw, draft: Draft & { type: number }): Promise<Fields> {
    const { type, text = '', control = NOTHING, isPlain = false, to, erases, until } = draft;
    const content = { type, text, control: draw.mutate(control).subarray(0, MAX_CONTENT / 2) };
    const key = isPlain === draw.isNoisy() && (await this.keyFor(room, draw));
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
  private async keyFor(room: Room, draw: Draw): Promise<ChatKey | undefined> {
    const known = this.world.corpus.keysOf(room.id);
    if (draw.isNoisy()) return draw.pick([...known, newKey(hex(draw.hash()), 0, draw.oneIn(2), draw.bytes(32))]);
    if (room.attackerRole === 'admin' && !this.keys.has(room)) {
      const group = await this.refresh(room);
      const { states } = groupAudience(group, undefined);
      await this.grantKey(room, (group.history ? states.shared : states.unshared)!, group.history);
    }
    return this.keys.get(room) ?? known.at(-1);
  }

  private readersOf({ members }: Room): Reader[] {
    return this.readers.filter(one => [this.self, ...members].some(({ address }) => address === one.address));
  }

  private async grantKey(room: Room, state: string, isShared: boolean): Promise<void> {
    const key = newKey(state, this.world.clock.now(), isShared, random(32));
    const readers = this.readersOf(room);
    const to = readers.map(({ address }) => address);
    this.keys.set(room, key);
    this.world.corpus.addKey(key, { chat_id: room.id, author: this.address, ts: key.made, to });
    await postGrant(this.self, addressOf(room), key.bytes, readers);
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
    this.world.corpus.add(wire);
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
    if (!isDone || room.hasAttackerLostRole) return isDone;
    this.ledger.occasions++;
    this.keys.delete(room);
    await this.refresh(room);
    return true;
  }

  /** Fetches a group's ops, and tells the ledger who is in it. What she signs without her role must change nothing. */
  private async refresh(room: Room) {
    const { ops } = await this.self.api.get<{ ops: Op[] }>(`/groups/${room.id}/ops?limit=500`);
    const group = resolve(ops)!;
    const members = membersOf(group);
    this.heads.set(room, group.heads);
    for (const person of room.hasAttackerLostRole ? [] : this.world.record.people) {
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
