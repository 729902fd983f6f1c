/** The engine with a long history, and without a node. */
import { openParley } from 'engine/index';
import { Database } from 'engine/store/database';
import type { Parley } from 'model';
import { pageEnvironment as env } from 'ui/shared/environment';
import { fillHistory } from '../../support/long-history';

let parley: Parley;

async function fill(count: number): Promise<void> {
  const first = await openParley(env);
  await first.account.start('Ada');
  await fillHistory(env, 'parley', first.me.value!.address, count);
}

async function start(): Promise<number> {
  parley = await openParley(env);
  await new Promise(resolve => parley.phase.subscribe(phase => phase === 'ready' && resolve(phase)));
  return parley.conversations.value.length;
}

/** Resolves to whether there is a result, as soon as that is known. Then it ends the search. */
async function search(text: string): Promise<boolean> {
  parley.search(text);
  let stop = (): void => undefined;
  await new Promise<void>(resolve => {
    stop = parley.found.subscribe(found => (found!.messages.length > 0 || !found!.searching) && resolve());
  });
  const isFound = parley.found.value!.messages.length > 0;
  stop();
  parley.search('');
  return isFound;
}

/** In the cheapest way: it only decrypts them, and does not look at their words. */
async function readAll(): Promise<number> {
  const db = await Database.open(env, 'parley', () => undefined);
  let count = 0;
  for (const { number } of await db.all('chat')) for await (const page of db.allPages(number)) count += page.length;
  db.close();
  return count;
}

Object.assign(window, { fill, start, search, readAll });
