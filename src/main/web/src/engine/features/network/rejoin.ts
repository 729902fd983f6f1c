/** Gets the user back into a network or a group whose node has lost her join, as after a restore from a backup. */
import type { ChatId } from '../../../model';
import { reportIfUnexpected } from '../../base/errors';
import { forgetLink } from '../../sync/network';
import { hasCode } from '../../sync/node/api';
import type { Session } from '../../sync/session';
import { postListedJoin } from '../listed/listing';
import { JoinLink } from './link';
import { fetchOffer, postJoin } from './offer';

/**
 * Tries the link again by which the user has joined, which may be valid still. Returns whether she is in again. If not, the
 * device of an admin can hand her join back. A listed group needs no link.
 * @param id of the group or the roster
 */
export async function rejoin(session: Session, id: ChatId): Promise<boolean> {
  const { api, store } = session;
  if (store.tables.chat.at(id).peek()?.listed) return postListedJoin(session, id).then(() => true);
  const { joinedBy = {} } = store.tables.network.at('current').peek() ?? {};
  const code = joinedBy[id];
  if (!code) return false;
  try {
    const link = JoinLink.parse(code);
    const asLink = api.signedBy(link.signer);
    const { group, ...offer } = await fetchOffer(asLink, link);
    // She may have left the group by whose link she came into the network.
    await postJoin(api, asLink, { ...offer, ...(group && joinedBy[group.chat_id] && { group }) });
    return true;
  } catch (e) {
    // The link may be lost too, and come back with the ops that the members hand back.
    if (hasCode(e, 'invitation_ended')) await forgetLink(session, id);
    reportIfUnexpected(session.env, e);
    return false;
  }
}
