/** Revokes the links that are no longer live: until an admin has done so, a dishonest node could still honour them. */
import { reportIfUnexpected } from '../../base/errors';
import { HOUR } from '../../base/time';
import { isTemporary } from '../../sync/node/problems';
import type { Session } from '../../sync/session';
import { endLink, invitationsOf, type Place } from './invitations';

/** By then all nodes have the joins, so the revocation makes none of them void. */
const SETTLED_MS = HOUR;

/** @param places the chats in which the user is an admin */
export async function revokeEndedLinks(
  session: Session,
  places: readonly Place[],
  now = session.env.now(),
): Promise<void> {
  const { network } = await session.api.node(true);
  if (network.catching_up || session.api.isClockWrong) return;
  // One link or chat that fails does not hold up the others.
  const skip = (e: unknown): [] => {
    if (isTemporary(e)) throw e;
    reportIfUnexpected(session.env, e);
    return [];
  };
  for (const place of places) {
    for (const { address, state, ended, expires } of await invitationsOf(session, place.id).catch(skip)) {
      const since = ended ?? expires ?? Infinity;
      if (state !== 'live' && now - since >= SETTLED_MS) await endLink(session, place, address).catch(skip);
    }
  }
}
