/** Notices that the node has lost a join of the user, or her request to join. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import type { ChatId } from '../../../model';
import { tolerate } from '../../base/errors';
import { computedList } from '../../base/signals';
import { MINUTE } from '../../base/time';
import { retryWhileDue } from '../../base/retry';
import type { Status } from '../../store/status';
import { withoutRole } from '../../sync/chats';
import type { Groups } from '../../sync/groups';
import { forgetLink } from '../../sync/network';
import { hasCode } from '../../sync/node/api';
import { isRemoval } from '../../sync/node/problems';
import type { Session } from '../../sync/session';
import { lostRequestsIn } from './lost-requests';

const INITIAL_BACKOFF_MS = 2_000;
const MAX_BACKOFF_MS = 10 * MINUTE;

/**
 * Tries to rejoin with backoff. Returns a stop function.
 * @param admitted called when the node has the user's join of the network again
 */
export function watchLostJoins(
  session: Session,
  status: ReadonlySignal<Status>,
  groups: Groups,
  admitted: () => void,
): () => void {
  const { chat, network } = session.store.tables;
  const refusal = computed(() => status.value.problems.find(problem => problem.code === 'not_invited'));
  const lost = computedList(() => {
    const stored = network.get('current');
    if (refusal.value && !stored?.roster) return lostRequestsIn(stored, refusal.value);
    if (refusal.value) return refusal.value.lost && stored?.roster ? [stored.roster.id] : [];
    // A node that is catching up may still get the join.
    if (status.value.state !== 'live' || status.value.catchingUp) return [];
    return chat.ids.value.filter(id => chat.getRequired(id).joinLost);
  });
  const isKnownToNode = computed(() => status.value.state === 'live' || refusal.value?.waiting === true);
  let pauseMs = INITIAL_BACKOFF_MS;
  let triedAt = -Infinity;
  const repair = async (id: ChatId): Promise<void> => {
    const { rejoin } = await import('./rejoin');
    if (!chat.at(id).peek()) return void ((await rejoin(session, id)) && admitted());
    try {
      await groups.refresh(id);
    } catch (e) {
      if (!hasCode(e, 'not_member')) throw e;
      if (isRemoval(e) && (await groups.confirmRemoval(id))) await chat.change(id, old => old && withoutRole(old));
      else if (await rejoin(session, id)) await groups.refresh(id);
    }
  };
  const stops = [
    // A rejoin clears the refusal for a moment, so that alone must not end the backoff.
    effect(() => {
      void lost.value;
      if (isKnownToNode.value) pauseMs = INITIAL_BACKOFF_MS;
    }),
    retryWhileDue(
      session,
      computed(() => lost.value.length > 0),
      async () => {
        const leftMs = triedAt + pauseMs - session.env.monotonic();
        if (leftMs > 0) return leftMs;
        for (const id of lost.peek()) await repair(id).catch(tolerate(session.env));
        triedAt = session.env.monotonic();
        return (pauseMs = Math.min(MAX_BACKOFF_MS, 2 * pauseMs));
      },
    ),
    // Forget the invite link after a removal, so that the user does not rejoin if a restored node loses that removal.
    effect(() => {
      const { roster, asked, joinedBy = {} } = network.get('current') ?? {};
      const isNetwork = (id: ChatId): boolean => (roster ? id === roster.id : asked !== undefined);
      const isOut = (id: ChatId): boolean =>
        isNetwork(id) ? refusal.value?.removed === true : chat.get(id) !== undefined && !chat.getRequired(id).role;
      for (const id of Object.keys(joinedBy).filter(id => joinedBy[id] && isOut(id)))
        session.background(forgetLink(session, id));
    }),
  ];
  return () => stops.forEach(stop => stop());
}
