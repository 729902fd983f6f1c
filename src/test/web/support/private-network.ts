/** What people do in a private network. */
import { computed } from '@preact/signals';
import { codeIn } from 'engine/features/network/pending-link';
import { encodeIdentity, withName } from 'engine/protocol/identity';
import { identityOf } from 'engine/sync/people';
import { Api } from 'engine/sync/node/api';
import { keySigner } from 'engine/protocol/signing';
import type { Address, Parley } from 'model';
import type { Link } from 'network';
import { joinedApi } from './crowd';
import { publishBlob } from './dialogs';
import { env } from './environment';
import { addressOf, browser, connected, signingKeyOf } from './people';
import { until } from './wait.mjs';

type OpenedLink = Pick<Link, 'url' | 'replaces'>;

export const codeOf = (link: Pick<Link, 'url'>): string => codeIn(link.url!)!;

/** Somebody without an account who opens a link and types a name. */
export async function newcomer(name: string, link: OpenedLink, node = link.url!.split('#')[0]!) {
  const one = await browser(node);
  await follow(one, link, name);
  return one;
}

/** Joins by a link, and consents if it replaces an account. */
export async function follow(one: Parley, link: OpenedLink, name?: string): Promise<void> {
  await one.joining.join(codeOf(link), name, { replaces: link.replaces?.address });
  await connected(one);
}

/** Locks a user's key out. Unless she is an admin, she returns by a link of `by`. */
export async function changeKey(one: Parley, by: Parley): Promise<void> {
  const old = addressOf(one);
  await one.lostDevice.lockOut();
  await until(() => one.me.value && (one.me.value.lockOut === 'waiting' || addressOf(one) !== old), 'the lock-out');
  if (addressOf(one) === old) await follow(one, await (await by.admin()).replace(old));
  await connected(one);
}

/** A newcomer whom an admin promotes. */
export async function newAdmin(name: string, by: Parley): Promise<Parley> {
  const one = await newcomer(name, await by.links.forNetwork());
  await (await by.admin()).setRole(one.me.value!.address, 'admin');
  await until(() => one.network.value?.role === 'admin', 'the new role');
  return one;
}

export const isOutside = (one: Parley) => computed(() => one.problems.value.some(({ code }) => code === 'not_invited'));

/** Signs requests as a user, past the engine. */
export async function apiOf(one: Parley, node: string): Promise<Api> {
  return new Api(env, node, keySigner(await signingKeyOf(one)));
}

export const joinQuietly = async (...args: Parameters<typeof joinedApi>): Promise<Address> =>
  (await joinedApi(...args)).signer.address;

/** Renames a user as a modified client would: without checking the name, and without updating its digest. */
export async function claimName(one: Parley, node: string, name: string): Promise<void> {
  const api = await apiOf(one, node);
  const identity = identityOf(await api.get(`/identity/${api.signer.address}`))!;
  await publishBlob(api, encodeIdentity(withName(identity, name)));
}

/** Adds the bot item to a user's identity. */
export async function declareBot(one: Parley, node: string): Promise<void> {
  const api = await apiOf(one, node);
  const identity = identityOf(await api.get(`/identity/${api.signer.address}`))!;
  const bot = { type: 3, value: new Uint8Array() };
  await publishBlob(api, encodeIdentity({ ...identity, items: [bot, ...identity.items] }));
}
