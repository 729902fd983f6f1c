/** Looks up a person. It is loaded lazily, since a first visit needs no signatures. */
import type { Address, Person } from '../../../model';
import type { Environment } from '../../base/environment';
import { tolerate } from '../../base/errors';
import { nameOf } from '../../protocol/identity';
import { isMisleading } from '../../protocol/names';
import { keySigner, newPrivateKey } from '../../protocol/signing';
import { checkIdentity, type WireIdentity } from '../../protocol/wire';
import { Api } from '../../sync/node/api';
import { FRESH_MS, identityOf, type People } from '../../sync/people';

export async function lookUp(people: People, address: Address): Promise<Person> {
  await people.ask(address, FRESH_MS);
  return people.at(address).peek();
}

/** Uses a throwaway key: an invited visitor has no key yet, and nodes answer only signed requests. */
export async function lookUpAnonymously(env: Environment, base: URL, address: Address): Promise<Person> {
  const api = new Api(env, base.href, keySigner(newPrivateKey(env.random)));
  const identity = await api.get<WireIdentity>(`/identity/${address}`).catch(tolerate(env));
  if (identity) checkIdentity(identity, env.now());
  const isRequested = identity?.address === address;
  const name = isRequested ? nameOf(identityOf(identity)) : '';
  return { address, name: isMisleading(name) ? '' : name };
}
