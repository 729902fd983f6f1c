/** What the benchmark of a new device needs: a user with many chats, and the least that reading them can cost. */
import { hex } from 'engine/base/bytes';
import { type ChatKey, newKey } from 'engine/protocol/e2ee/chat-key';
import { open, parse } from 'engine/protocol/e2ee/sealed';
import { type Change, sendOps } from 'engine/sync/op-sender';
import { groupId } from 'engine/protocol/records';
import { checkMessage, controlOf, type WireMessage } from 'engine/protocol/wire';
import { fill, keysIn, postGrant, postSealed, sender, type Writer } from '../dialogs';
import { env, random } from '../environment';

const AUTHORS = 3;
const AT_ONCE = 20;

/** Returns a function that sends a text to a group. Its first call grants a new key. */
function groupSender(from: Writer, chat: string, members: readonly Writer[]): (text: string) => Promise<unknown> {
  const group = { id: chat, kind: 'group' } as const;
  const key = newKey(hex(random(32)), env.now(), false, random(32));
  let granted: Promise<void> | undefined;
  return async text => {
    await (granted ??= postGrant(from, group, key.bytes, members));
    return postSealed(from, group, key, text);
  };
}

/** A quarter of the chats are groups. Returns the user's words, and some of the messages as the node has them. */
export async function fillChats(node: string, chats: number, each: number, progress: (chats: number) => void) {
  const groups = Math.floor(chats / 4);
  const { user, friends, words } = await fill(node, chats - groups, 2);
  const sample: WireMessage[] = [];
  const keys = new Map<string, ChatKey>();
  const list = async (path: string) => (await user.api.get<{ messages: WireMessage[] }>(path)).messages;
  const write = async (path: string, senders: ((text: string) => Promise<unknown>)[], done: number) => {
    const send = (i: number) => senders[i % senders.length]!(`Message ${i + 1}: shall we meet at the harbour at ten?`);
    for (let i = done; i < each;) {
      const count = i < senders.length ? 1 : Math.min(AT_ONCE, each - i);
      await Promise.all(Array.from({ length: count }, () => send(i++)));
    }
    if (sample.length >= 2_000) return;
    sample.push(...(await list(`${path}?limit=500&order=asc`)));
    for (const [id, key] of await keysIn(await list(`${path}?to=${user.address}`), user)) keys.set(id, key);
  };
  for (let chat = 0; chat < chats; chat++) {
    if (chat % 4 < 3 || chat >= 4 * groups) {
      const friend = friends[chat - Math.min(groups, Math.floor(chat / 4))]!;
      await write(`/dialogs/${friend.api.signer.address}/messages`, [sender(friend, user), sender(user, friend)], 2);
    } else {
      const [nonce, members] = [hex(random(16)), [user, ...friends.slice(0, AUTHORS - 1)]];
      const id = groupId(user.api.signer.address, 'group', nonce);
      const changes = members.map(({ api: { signer } }, i): Change =>
        i === 0
          ? { op: 'create', target: signer.address, role: 'admin', kind: 'group', nonce, title: `Group ${chat}` }
          : { op: 'add', target: signer.address, role: 'member', kind: 'group' },
      );
      await sendOps(user.api, id, changes, [], {});
      await write(
        `/groups/${id}/messages`,
        members.map(member => groupSender(member, id, members)),
        0,
      );
    }
    progress(chat + 1);
  }
  return { self: user.api.signer.address, words, sample, keys };
}

/** Checks and opens messages, and does nothing else. */
export function checkAndOpen({ self, sample, keys }: Awaited<ReturnType<typeof fillChats>>): void {
  for (const wire of sample) {
    checkMessage(wire, self);
    const context = { chat: wire.chat_id, author: wire.author };
    const sealed = parse(controlOf(wire));
    open(sealed, keys.get(sealed.keyId)!, context);
  }
}
