/** The ops by which an admin's old key passes its role on to her new key, before it retires itself. */
import type { Address, ChatId } from '../../../model';
import { uint, unhex } from '../../base/bytes';
import { DAY } from '../../base/time';
import { type GroupState, membershipsOf } from '../../protocol/group';
import { resolved } from '../../protocol/rules/resolve';
import { keySigner } from '../../protocol/signing';
import { writeTerms } from '../../protocol/terms';
import { require } from '../../protocol/wire';
import { sendAndStoreOps, storedOps } from '../../sync/op-sender';
import type { Session } from '../../sync/session';
import { changeAsAdmin, firstPage, type GroupRef, invitationsOf } from '../network/invitations';
import { JoinLink } from '../network/link';
import { fetchOffer, postJoin } from '../network/offer';

/**
 * Adds the new key as admin, by an op that references only the old key's oldest admin add. So the new key outranks all
 * whom a thief has appointed with the old one.
 * @param state undefined if the ops cannot be resolved
 */
export async function addNextInRank(
  session: Session,
  { id, kind }: GroupRef,
  state: GroupState | undefined,
  next: Address,
): Promise<void> {
  const own =
    state && membershipsOf(state, session.self).find(({ role, until }) => role === 'admin' && until === undefined);
  const parent = own?.add ?? (await firstPage(session, id)).own_adds[0];
  require(parent !== undefined, 'an add');
  const depth = state?.complete.get(parent);
  const [idBelow] = (state?.memberships ?? [])
    .filter(({ role, add }) => role === 'admin' && depth !== undefined && state?.complete.get(add) === depth + 1)
    .map(({ add }) => add)
    .sort();
  await sendAndStoreOps(session, id, [{ op: 'add', target: next, role: 'admin', kind }], [parent], {
    undo: true,
    idBelow,
  });
}

/** Admits the new key to the network as an admin, by a link that replaces the old key. Idempotent. */
export async function replaceOwnKey(session: Session, id: ChatId, key: Uint8Array): Promise<void> {
  const { api, self, env } = session;
  const roster = { id, kind: 'network' } as const;
  const next = keySigner(key);
  const links = await invitationsOf(session, id);
  if (!links.some(({ replaces, joined }) => replaces === self && joined.includes(next.address))) {
    const expires = env.now() + DAY;
    // The secret derives from the new key, since the thief can compute the links of the old one.
    const link = JoinLink.derive(key, 'person', self, expires);
    const terms = writeTerms({ expires: uint(expires, 8), uses: uint(1, 4), replaces: unhex(self) });
    await changeAsAdmin(session, roster, [{ op: 'add', target: link.address, role: 'invitation', terms }]);
    const asLink = api.signedBy(link.signer);
    await postJoin(api.signedBy(next), asLink, await fetchOffer(asLink, link), self);
  }
  const state = resolved(await storedOps(session, id));
  if (!state?.admins.includes(next.address)) await addNextInRank(session, roster, state, next.address);
}
