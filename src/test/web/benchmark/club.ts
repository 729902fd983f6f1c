/** The chats of a member of a club, written by people without a browser. */
import { hex } from 'engine/base/bytes';
import { chunks, forEachConcurrently } from 'engine/base/lists';
import { newEntropy, secretOf, signingKey, wordsOf } from 'engine/features/keys/words';
import { GRANT } from 'engine/protocol/content';
import { dialogAudience, groupAudience } from 'engine/protocol/e2ee/audience';
import { type ChatKey, newKey } from 'engine/protocol/e2ee/chat-key';
import { encodeGrant, grantInfo, MAX_SEEN } from 'engine/protocol/e2ee/grant';
import { sealBox } from 'engine/protocol/e2ee/hpke';
import { dialogId, groupId, MAX_NAMED, pathOf, readContent } from 'engine/protocol/records';
import { keyChangesOf } from 'engine/protocol/rules/key-changes';
import { resolved } from 'engine/protocol/rules/resolve';
import type { WireMessage, WireOp } from 'engine/protocol/wire';
import type { ChatAddress } from 'engine/store/documents';
import { type Change, sendOps } from 'engine/sync/op-sender';
import type { Address, ChatId } from 'model';
import { joinAll, joinedApi } from '../support/crowd';
import { announce, postRecord, postSealed, type Writer } from '../support/dialogs';
import { env, random } from '../support/environment';
import { until } from '../support/wait.mjs';
import { measureReaders } from './readers';

const [CREWS, CREW_SIZE, DIALOGS] = [4, 50, 25];
/** The share of the members who leave in a year. As many join. */
const TURNOVER = 0.2;
/** How many keys a group and a dialog need in a year. */
const [GROUP_KEYS, DIALOG_KEYS] = [50, 8];
/** The crews that the user joins over the years. */
const LATER_CREWS = 3;
const AT_ONCE = 8;

interface Room {
  readonly chat: ChatAddress;
  /** The user comes first, then the admin. */
  members: readonly Writer[];
  /** Its share of all texts. */
  readonly share: number;
  key?: ChatKey;
  /** What the others have written, the oldest first. */
  texts?: string[];
}

export class Club {
  private readonly listings = new Map<ChatId, { ops: WireOp[]; cursor: string }>();
  private written = 0;
  private replaced = 0;

  /** @param rooms the group of everybody, then the crews, then the dialogs */
  private constructor(
    readonly words: string,
    readonly rooms: Room[],
    private readonly link: string,
    private readonly network: ChatId,
  ) {}

  /** The member who has to be made an admin of the network and of the group of everybody. */
  get admin(): Writer {
    return this.rooms[0]!.members[1]!;
  }

  /** Lets people join a group by its link, and gives one of them, the user, 30 chats. */
  static async fill(link: string, group: string, people: number): Promise<Club> {
    const entropy = newEntropy(random);
    const api = await joinedApi({ url: link }, 'member', await signingKey(entropy));
    const user = await announce(api, secretOf(entropy), 'Ada');
    const others = await joinAll(link, people - 1);
    const rooms: Room[] = [{ chat: { id: group, kind: 'group' }, members: [user, ...others], share: 0.3 }];
    for (let i = 1; i <= CREWS; i++) {
      const members = [user, ...others.slice(i, i + CREW_SIZE - 1)];
      rooms.push({ chat: await createGroup(`Crew ${i}`, members[1]!, members), members, share: 0.1 });
    }
    for (const friend of others.slice(0, DIALOGS)) {
      const chat = { id: dialogId(user.address, friend.address), kind: 'dm', peer: user.address } as const;
      rooms.push({ chat, members: [user, friend], share: 0.3 / DIALOGS });
    }
    const { id } = await api.get<{ id: ChatId }>('/network');
    return new Club(wordsOf(entropy), rooms, link, id);
  }

  /** The others write in all chats, under new keys. Returns the last text of each chat. */
  async talk(texts: number): Promise<string[]> {
    for (const room of this.rooms) await this.makeKey(room);
    await this.chatter(texts - this.rooms.length);
    const last: string[] = [];
    for (const room of this.rooms.toReversed()) last.unshift(await this.say(room));
    return last;
  }

  /**
   * Adds what a node holds after three years: all ops, and the grants and texts of the last year. Their timestamps are
   * those of today, and the user has read them. Returns the last text of each chat.
   */
  async age(texts: number): Promise<string[]> {
    const everybody = this.rooms[0]!.members;
    for (let i = 1; i <= LATER_CREWS; i++) {
      const members = everybody.slice(0, CREW_SIZE);
      this.rooms.splice(CREWS + i, 0, {
        chat: await createGroup(`Crew ${CREWS + i}`, this.admin, members),
        members,
        share: 0.1,
      });
    }
    for (let period = 1; ; period++) {
      while (this.replaced < everybody.length * TURNOVER * (2 + period / GROUP_KEYS)) await this.replaceMember();
      if (period === GROUP_KEYS) {
        const last = await this.talk(texts / GROUP_KEYS);
        await this.markAllRead();
        return last;
      }
      const areDialogsDue = period % Math.ceil(GROUP_KEYS / (DIALOG_KEYS - 1)) === 1;
      for (const room of this.rooms) if (!room.chat.peer || areDialogsDue) await this.makeKey(room);
      await this.chatter(texts / GROUP_KEYS);
    }
  }

  /** The admin removes the newest member from the network and from the group of everybody. */
  async removeMember(): Promise<void> {
    const { chat, members } = this.rooms[0]!;
    const gone = members.at(-1)!;
    await this.change(chat.id, [{ op: 'remove', target: gone.address, role: 'member', kind: 'group' }]);
    await this.change(this.network, [{ op: 'remove', target: gone.address, role: 'member', kind: 'network' }]);
    for (const room of this.rooms) room.members = room.members.filter(one => one !== gone);
  }

  /** Creates a group of the user, the admin, and people who have published no encryption key. */
  async addGroupWithoutKeys(title: string, count: number): Promise<void> {
    const people = Array.from({ length: count }, () => ({ address: randomAddress() }));
    await this.change(
      this.network,
      people.map(({ address }) => ({ op: 'add', target: address, role: 'member', kind: 'network' })),
    );
    await createGroup(title, this.admin, [this.rooms[0]!.members[0]!, ...people]);
  }

  /** Somebody writes to everybody under a key that nobody gets. */
  async sayWithLostKey(): Promise<void> {
    const room = this.rooms[0]!;
    await this.say(room, newKey(room.key!.state, env.now(), true, random(32)));
  }

  /** Somebody other than the user writes a text, which is returned. */
  async say(room: Room, key = room.key): Promise<string> {
    const { chat, members } = room;
    const text = `Text ${++this.written}: shall we meet at the harbour at ten?`;
    await postSealed(members[1 + (this.written % (members.length - 1))]!, chat, key!, text);
    (room.texts ??= []).push(text);
    return text;
  }

  /** Makes the node list the causes of the user's pushes. It cannot deliver them, so the benchmark does. */
  async subscribeToPushes(endpoint: string): Promise<void> {
    await this.rooms[0]!.members[0]!.api.post('/push', { endpoint });
  }

  /** Resolves when the node has tried to push a text of a chat. */
  async awaitPush({ chat }: Room): Promise<void> {
    const { api } = this.rooms[0]!.members[0]!;
    const listed = async () => (await api.get<{ news: { chat_id: ChatId }[] }>('/push')).news;
    await until(async () => (await listed()).some(({ chat_id }) => chat_id === chat.id), 'the push');
  }

  /** The user reads all chats, on another device. */
  async markAllRead(): Promise<void> {
    for (const room of this.rooms) await this.markRead(room);
  }

  /** All members listen while somebody writes to everybody, and then they read it. */
  readByAll(cpuOfNode: () => number) {
    const room = this.rooms[0]!;
    return measureReaders(room.members, room.chat.id, () => this.say(room), cpuOfNode);
  }

  /** A chat with many unread texts would open at the first of them, not at its newest page. */
  private async markRead({ chat, members }: Room): Promise<void> {
    const { api } = members[0]!;
    const path = `${pathOf(chat.peer ? { ...chat, peer: members[1]!.address } : chat)}/messages`;
    const position = (await api.get<{ messages: WireMessage[] }>(`${path}?limit=1`)).messages[0]!.hlc;
    await api.write(await api.prepare('POST', `${path}/read`, { position }, 'read', readContent(chat.id, position)));
  }

  private async chatter(texts: number): Promise<void> {
    const shares = this.rooms.reduce((sum, { share }) => sum + share, 0);
    const turns = this.rooms.flatMap(room =>
      Array.from({ length: Math.ceil((texts * room.share) / shares) }, (_, i) => ({ room, at: i / room.share })),
    );
    turns.sort((a, b) => a.at - b.at);
    await forEachConcurrently(
      turns.slice(0, Math.round(texts)),
      AT_ONCE,
      async ({ room }) => void (await this.say(room)),
    );
  }

  private async replaceMember(): Promise<void> {
    await this.removeMember();
    // These stand for the two ops of a personal link.
    const link = { target: randomAddress(), role: 'invitation', kind: 'network' } as const;
    await this.change(this.network, [
      { op: 'add', ...link },
      { op: 'remove', ...link },
    ]);
    const newcomer = await announce(await joinedApi({ url: this.link }), random(32), `Novice ${++this.replaced}`);
    this.rooms[0]!.members = [...this.rooms[0]!.members, newcomer];
  }

  private async change(chat: ChatId, changes: readonly Change[]): Promise<void> {
    const known = await this.opsOf(chat);
    await sendOps(this.admin.api, chat, changes, resolved(known)!.heads, { known });
  }

  /** Posts only the grant that the user downloads. The other boxes in it are random bytes. */
  private async makeKey(room: Room): Promise<void> {
    const { chat, members } = room;
    const [{ address: user, publicKey }, maker] = [members[0]!, members[1]!];
    const { states, history, readers, removals } = chat.peer
      ? dialogAudience(new Map(members.map(one => [one.address, one.publicKey])))
      : groupAudience(resolved(await this.opsOf(chat.id))!, keyChangesOf(this.network, await this.opsOf(this.network)));
    const key = (room.key = newKey((history ? states.shared : states.unshared)!, env.now(), history, random(32)));
    const seen = removals.slice(0, MAX_SEEN);
    const to = chunks([...readers], MAX_NAMED).find(chunk => chunk.includes(user))!;
    const info = grantInfo({ chat: chat.id, author: maker.address }, user, seen);
    const box = await sealBox({ publicKey, info, content: key.bytes });
    const control = encodeGrant({ seen, boxes: to.map(reader => (reader === user ? box : random(box.length))) });
    await postRecord(maker.api, chat, { msg_type: GRANT, text: '', control, to });
  }

  private async opsOf(chat: ChatId): Promise<WireOp[]> {
    const { api } = this.rooms[0]!.members[0]!;
    for (;;) {
      const { ops: known = [], cursor } = this.listings.get(chat) ?? {};
      const page = await api.get<{ ops: WireOp[]; cursor: string; next: string | null }>(
        `/groups/${chat}/ops?limit=500${cursor ? `&after=${cursor}` : ''}`,
      );
      const ops = page.ops.length > 0 ? [...known, ...page.ops] : known;
      this.listings.set(chat, { ops, cursor: page.cursor });
      if (!page.next) return ops;
    }
  }
}

const randomAddress = (): Address => `0x${hex(random(20))}`;

async function createGroup(
  title: string,
  admin: Writer,
  members: readonly Pick<Writer, 'address'>[],
): Promise<ChatAddress> {
  const nonce = hex(random(16));
  const id = groupId(admin.address, 'group', nonce);
  const adds = members
    .filter(one => one !== admin)
    .map(({ address }): Change => ({ op: 'add', target: address, role: 'member', kind: 'group' }));
  const create: Change = { op: 'create', target: admin.address, role: 'admin', kind: 'group', nonce, title };
  await sendOps(admin.api, id, [create, ...adds], []);
  return { id, kind: 'group' };
}
