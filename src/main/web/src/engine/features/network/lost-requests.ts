import type { ChatId, Problem } from '../../../model';
import type { StoredNetwork } from '../../store/documents';

type NotInvited = Extract<Problem, { code: 'not_invited' }>;

/** Returns the network that the user has asked to join, if its node knows neither that request nor a decision. */
export function lostRequestsIn(stored: StoredNetwork | undefined, { waiting, removed }: NotInvited): ChatId[] {
  const { asked, roster, joinedBy = {} } = stored ?? {};
  return asked === undefined || roster || waiting || removed ? [] : Object.keys(joinedBy).filter(id => joinedBy[id]);
}
