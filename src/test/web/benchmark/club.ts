/** The chats of a member of a club, written by people without a browser. */
import { hex } from 'engine/base/bytes';
import { chunks, severalAtOnce } from 'engine/base/lists';
import { newEntropy, secretOf, signingKey, wordsOf } from 'engine/features/keys/words';
import { dialogAudience, groupAudience } from 'engine/protocol/e2ee/audience';
import { type ChatKey, keyId, newKey } from 'engine/protocol/e2ee/chat-key';
import { dialogId, groupId, pathOf } from 'engine/protocol/records';
import { resolved } from 'engine/protocol/rules/resolve';
import type { WireMessage, WireOp } from 'engine/protocol/wire';
import type { ChatAddress } from 'engine/store/documents';
import { type Change, sendOps } from 'engine/sync/op-sender';
import { joinAll, joinedApi } from '../crowd';
import { announce, postGrant, postSealed, type Writer } from '../dialogs';
import { env, random } from '../environment';
import { measureReaders } from './readers';

const [CREWS, CREW_SIZE, DIALOGS] = [4, 50, 25];
const READERS_OF_A_GRANT = 16;
const AT_ONCE = 8;

interface Room {
  readonly chat: ChatAddress;
  /** The user comes first. */
  readonly members: readonly Writer[];
  /** Its share of all texts. */
  readonly share: number;
  key?: ChatKey;
}

export class Club {
  /** All keys that were made, by id. */
  readonly keys = new Map<string, ChatKey>();
  private written = 0;

  /** @param rooms the group of everybody, then the crews, then the dialogs */
  private constructor(
    readonly words: string,
    readonly rooms: readonly Room[],
  ) {}

  /** Lets people join a group by its link, and gives one of them, the user, 30 chats. */
  static async fill(link: string, group: string, people: number): Promise<Club> {
    const entropy = newEntropy(random);
    const api = await joinedApi({ url: link }, 'member', await signingKey(entropy));
    const user = await announce(api, secretOf(entropy), 'Ada');
    const others = await joinAll(link, people - 1);
    const rooms: Room[] = [{ chat: { id: group, kind: 'group' }, members: [user, ...others], share: 0.3 }];
    for (let i = 1; i <= CREWS; i++) {
      const members = [user, ...others.slice(i, i + CREW_SIZE - 1)];
      rooms.push({ chat: await createGroup(`Crew ${i}`, members), members, share: 0.1 });
    }
    for (const friend of others.slice(0, DIALOGS)) {
      const chat = { id: dialogId(user.address, friend.address), kind: 'dm', peer: user.address } as const;
      rooms.push({ chat, members: [user, friend], share: 0.3 / DIALOGS });
    }
    return new Club(wordsOf(entropy), rooms);
  }

  /** The others write in all chats, under new keys. Returns the last text of each chat. */
  async talk(texts: number): Promise<string[]> {
    for (const room of this.rooms) await this.makeKey(room);
    const turns = this.rooms.flatMap(room =>
      Array.from({ length: Math.round(texts * room.share) - 1 }, (_, i) => ({ room, at: i / room.share })),
    );
    turns.sort((a, b) => a.at - b.at);
    await severalAtOnce(turns, AT_ONCE, async ({ room }) => void (await this.say(room)));
    const last: string[] = [];
    for (const room of this.rooms.toReversed()) last.unshift(await this.say(room));
    return last;
  }

  /** Somebody other than the user writes a text, which is returned. */
  async say({ chat, members, key }: Room): Promise<string> {
    const text = `Text ${++this.written}: shall we meet at the harbour at ten?`;
    await postSealed(members[1 + (this.written % (members.length - 1))]!, chat, key!, text);
    return text;
  }

  /** All members listen while somebody writes to everybody, and then they read it. */
  readByAll(cpuOfNode: () => number) {
    const room = this.rooms[0]!;
    return measureReaders(room.members, room.chat.id, () => this.say(room), cpuOfNode);
  }

  /** The newest messages of the group of everybody, as the node lists them. */
  async sample(): Promise<WireMessage[]> {
    const { chat, members } = this.rooms[0]!;
    return (await members[0]!.api.get<{ messages: WireMessage[] }>(`${pathOf(chat)}/messages?limit=200`)).messages;
  }

  private async makeKey(room: Room): Promise<void> {
    const { chat, members } = room;
    const maker = members[1]!;
    const { states, history } = chat.peer
      ? dialogAudience(new Map(members.map(({ address, publicKey }) => [address, publicKey])))
      : groupAudience(resolved(await opsOf(maker, chat))!, undefined);
    const key = (room.key = newKey((history ? states.shared : states.unshared)!, env.now(), history, random(32)));
    this.keys.set(keyId(key, chat.id), key);
    for (const readers of chunks(members, READERS_OF_A_GRANT)) await postGrant(maker, chat, key.bytes, readers);
  }
}

async function createGroup(title: string, members: readonly Writer[]): Promise<ChatAddress> {
  const [admin, nonce] = [members[1]!, hex(random(16))];
  const id = groupId(admin.address, 'group', nonce);
  const adds = members
    .filter(one => one !== admin)
    .map(({ address }): Change => ({ op: 'add', target: address, role: 'member', kind: 'group' }));
  const create: Change = { op: 'create', target: admin.address, role: 'admin', kind: 'group', nonce, title };
  await sendOps(admin.api, id, [create, ...adds], []);
  return { id, kind: 'group' };
}

async function opsOf({ api }: Writer, chat: ChatAddress): Promise<WireOp[]> {
  const ops: WireOp[] = [];
  for (let after = ''; ;) {
    const page = await api.get<{ ops: WireOp[]; next: string | null }>(`${pathOf(chat)}/ops?limit=500${after}`);
    ops.push(...page.ops);
    if (!page.next) return ops;
    after = `&after=${page.next}`;
  }
}
