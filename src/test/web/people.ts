/** People with a browser each, in one process. */
import 'fake-indexeddb/auto';
import { randomUUID } from 'node:crypto';
import { effect } from '@preact/signals';
import { openParley } from 'engine/index';
import type { Chat, Parley } from 'model';

const [first = ''] = (process.env['PARLEY_NODES'] ?? '').split(',');
export const nodes = (process.env['PARLEY_NODES'] ?? '').split(',').filter(Boolean);

const open: Parley[] = [];

export async function browser(node = first, name: string = randomUUID()): Promise<Parley> {
  const parley = await openParley(new URL(node), name);
  open.push(parley);
  return parley;
}

export async function person(name: string, node = first): Promise<Parley> {
  const parley = await browser(node);
  await parley.account.start(name);
  await until(() => parley.connection.value.state === 'live', `${name} is connected`);
  return parley;
}

/** Resolves as soon as signals say so. */
export function until(condition: () => unknown, what: string, patienceMs = 60_000): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`never came: ${what}`)), patienceMs);
    let done = false;
    const stop = effect(() => {
      if (done || !condition()) return;
      done = true;
      clearTimeout(timer);
      resolve();
      queueMicrotask(() => stop());
    });
  });
}

/** Opens the conversation with another one. */
export async function dialog(one: Parley, other: Parley): Promise<Chat> {
  await one.open(await one.people.dialog(other.me.value!.address));
  return one.opened.value!;
}

export const texts = (chat: Chat): string[] =>
  chat.messages.value.map(({ content }) =>
    content.type === 'text' ? content.text : content.type === 'closed' ? `closed: ${content.reason}` : content.type,
  );

/** Ends everything, so that the process can. */
export async function closeAll(): Promise<void> {
  await Promise.all(open.splice(0).map(parley => parley.account.remove()));
}
