/** What the benchmark of a new device needs: a user with many chats, and the least that reading them can cost. */
import { base64, hex } from 'engine/bytes';
import { inboxKey } from 'engine/e2ee/keys';
import { earlierSource, findKey, type MessageKey, open, parse, seal, slotSource } from 'engine/e2ee/sealed';
import { type Change, sendOps } from 'engine/op-sender';
import { entropyOf, firstSecret } from 'engine/keys/words';
import { groupId, messageContent } from 'engine/records';
import { checkMessage, controlOf, type WireMessage } from 'engine/wire';
import { fill, sender, type Writer } from '../dialogs';
import { random } from '../environment';

const AUTHORS = 3;
const AT_ONCE = 20;

/** Returns a function that sends a text to a group. The first has the slots. */
function groupSender(from: Writer, chat: string, members: readonly Writer[]): (text: string) => Promise<unknown> {
  const context = { chat, author: from.api.signer.address, dialog: false };
  const key = random(32);
  const readers = new Map(members.map(({ api, inbox }) => [api.signer.address, inbox.public]));
  let first: number | undefined;
  return async text => {
    const source = first ? earlierSource(first) : slotSource(key, from.inbox, readers, context);
    const control = seal(key, source, context, { type: 0, text, control: new Uint8Array() }, random);
    const content = messageContent({ chat_id: chat, kind: 'group', msg_type: 0, text: '', control });
    const body = { text: '', control: base64(control) };
    const write = await from.api.prepare('POST', `/groups/${chat}/messages`, body, 'message', content);
    first ??= write.ts;
    return from.api.write(write);
  };
}

/** A quarter of the chats are groups. Returns the user's words, and some of the messages as the node has them. */
export async function fillChats(node: string, chats: number, each: number, progress: (chats: number) => void) {
  const groups = Math.floor(chats / 4);
  const { user, friends, words } = await fill(node, chats - groups, 2);
  const sample: WireMessage[] = [];
  const write = async (path: string, senders: ((text: string) => Promise<unknown>)[], done: number) => {
    const send = (i: number) => senders[i % senders.length]!(`Message ${i + 1}: shall we meet at the harbour at ten?`);
    for (let i = done; i < each;) {
      const count = i < senders.length ? 1 : Math.min(AT_ONCE, each - i);
      await Promise.all(Array.from({ length: count }, () => send(i++)));
    }
    if (sample.length < 2_000)
      sample.push(...(await user.api.get<{ messages: WireMessage[] }>(`${path}?limit=500&order=asc`)).messages);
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
  return { self: user.api.signer.address, words, sample };
}

/** Checks and opens messages, and does nothing else. Each message key is derived once. */
export function checkAndOpen({ self, words, sample }: Awaited<ReturnType<typeof fillChats>>): void {
  const own = [inboxKey({ epoch: 1, secret: firstSecret(entropyOf(words)) })];
  const keys = new Map<string, MessageKey>();
  for (const wire of sample) {
    checkMessage(wire, self);
    const context = { chat: wire.chat_id, author: wire.author, dialog: wire.kind === 'dm' };
    const sealed = parse(controlOf(wire), context);
    if (!keys.has(sealed.keyId)) keys.set(sealed.keyId, findKey(sealed, context, self, own)!);
    open(sealed, keys.get(sealed.keyId)!, context);
  }
}
