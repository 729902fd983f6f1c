/** Years of invented messages, stored through the engine's own code. It works in Node.js and in a browser. */
import { hex } from 'engine/base/bytes';
import type { Environment } from 'engine/base/environment';
import { chunks } from 'engine/base/lists';
import { TEXT } from 'engine/protocol/content';
import { dialogId, hlcAt } from 'engine/protocol/records';
import { Database } from 'engine/store/database';
import type { Message } from 'engine/store/documents';
import { Store, type WriteNotice } from 'engine/store/store';
import { Tabs } from 'engine/store/tabs';
import { newChat } from 'engine/sync/chats';
import type { Address } from 'model';

/** The oldest message of all, in the chat that is searched last. No other has these words. */
export const RARE = 'The boathouse code is 4711';

/** 150 messages a day, which makes 100 000 in two years. */
const PAUSE_MS = 576_000;
const MESSAGES_PER_CHAT = 2_000;
const VOCABULARY = 20_000;
const SYLLABLES = 'the an ing bo at co re is er to me la di ser on ve st ou mi ch'.split(' ');

export async function fillHistory(env: Environment, name: string, self: Address, count: number): Promise<void> {
  let seed = 1;
  const random = (): number => (seed = (seed * 48_271) % 0x7fffffff) / 0x7fffffff;
  /** As in a language, a few words and chats are common, and most are rare. */
  const skewed = (size: number): number => Math.floor((size + 1) ** random()) - 1;
  const word = (rank: number): string =>
    SYLLABLES[rank % SYLLABLES.length]! + (rank < SYLLABLES.length ? '' : word(Math.floor(rank / SYLLABLES.length)));
  const sentence = (): string => Array.from({ length: 3 + skewed(30) }, () => word(skewed(VOCABULARY))).join(' ');

  const peers = Array.from({ length: 1 + count / MESSAGES_PER_CHAT }, () => `0x${hex(env.random(20))}`);
  const chats = peers.map((peer): { peer: Address; messages: Message[] } => ({ peer, messages: [] }));
  const start = env.now() - count * PAUSE_MS;
  for (let i = 0; i < count; i++) {
    const { peer, messages } = chats[i === 0 ? 0 : 1 + skewed(chats.length - 1)]!;
    const [id, ts, text] = [hex(env.random(32)), start + i * PAUSE_MS, i === 0 ? RARE : sentence()];
    messages.push({ id, author: peer, ts, hlc: hlcAt(ts), type: TEXT, text, control: '', encrypted: true });
  }

  const [db, tabs] = [await Database.open(env, name, () => undefined), new Tabs<WriteNotice>('filling')];
  const { tables } = new Store(env, db, tabs);
  for (const { peer, messages } of chats) {
    const [id, { ts, hlc }] = [dialogId(self, peer), messages.at(-1)!];
    await tables.chat.change(id, () => ({ ...newChat(id, { kind: 'dm', peer }, ts), accepted: true, position: hlc }));
    // The newest first, as a device fetches them.
    for (const page of chunks(messages, 500).reverse())
      await db.withRows(tables.chat.numberOf(id)!, rows => Promise.all(page.map(one => rows.put(one, undefined))));
  }
  db.close();
  tabs.close();
}
