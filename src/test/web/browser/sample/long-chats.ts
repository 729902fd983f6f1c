/** Fills this browser with two long dialogs through the engine's own storage code, and then starts the real page. */
import { base64, hex } from 'engine/base/bytes';
import { openParley } from 'engine/index';
import { type Content, DELETE, EDIT, encodeContent, REACTION, TEXT } from 'engine/protocol/content';
import { dialogId, hlcAt } from 'engine/protocol/records';
import { Database } from 'engine/store/database';
import type { Message } from 'engine/store/documents';
import { Messages } from 'engine/store/messages/messages';
import { Store, type WriteNotice } from 'engine/store/store';
import { Tabs } from 'engine/store/tabs';
import { newChat } from 'engine/sync/chats';
import type { Session } from 'engine/sync/session';
import { pageEnvironment as env } from 'ui/shared/environment';

function message(author: string, ts: number, content: Content): Message {
  const { type, text, control } = encodeContent(content);
  return { id: hex(env.random(32)), author, ts, hlc: hlcAt(ts), type, text, control: base64(control), encrypted: true };
}

/** Of ten changes, six are reactions, three are edits and one is a delete. */
function changeOf({ id: target, text }: Message, number: number): Content {
  if (number % 10 === 0) return { type: DELETE, targets: [target] };
  return number % 10 < 4 ? { type: EDIT, target, text: `${text}!` } : { type: REACTION, target, emoji: '👍' };
}

async function fill(count: number): Promise<void> {
  const parley = await openParley(env);
  await parley.account.start('Ada');
  const self = parley.me.value!.address;
  const store = new Store(env, await Database.open(env, 'parley', () => undefined), new Tabs<WriteNotice>('filling'));
  await store.load();
  const session = { self, env, store } as Session;
  const messages = new Messages(session);
  for (const name of ['Plain', 'Changed']) {
    const peer = `0x${hex(env.random(20))}`;
    const id = dialogId(self, peer);
    const texts = Array.from({ length: count }, (_, i) =>
      message(i % 3 ? peer : self, Date.now() - (count - i) * 60_000, { type: TEXT, text: `${name} message ${i}` }),
    );
    const changed = name === 'Changed' ? texts.filter((_, i) => i % 2 === 0) : [];
    const changes = changed.map((text, i) => message(text.author, text.ts + 1, changeOf(text, i)));
    const last = texts.at(-1)!;
    const chat = { ...newChat(id, { kind: 'dm', peer }, env.now()), accepted: true, position: last.hlc };
    await store.tables.chat.change(id, () => ({ ...chat, synced: { round: 'undefined 0', from: '0' } }));
    const number = store.tables.chat.numberOf(id)!;
    await store.db.withRows(number, rows => Promise.all(texts.map(text => rows.put(text, undefined))));
    await messages.add(id, changes);
    await messages.rederive(id);
  }
}

if (location.search === '?fill') Object.assign(window, { fill });
else void import('../../../../main/web/src/main');
