/** Collects the inputs of the conversation rules from a device's documents. */
import type { Address } from '../../../model';
import type { ChatFacts } from '../../protocol/conversation/chat-facts';
import type { GroupState } from '../../protocol/group';
import { compareHlc } from '../../protocol/records';
import { hasDeparted } from '../departures';
import type { Chat } from '../documents';
import { isBlocked, isOwn } from '../persons';
import type { Store } from '../store';

/** Other groups may be older than the roster: they come from a backup file, or from when the node was open. */
const isListedHere = ({ tables }: Store, group: GroupState | undefined): boolean =>
  group?.listed === true && tables.admissions.get('current')?.nodes?.includes(group.create.author) === true;

/** Reactive, and so are the functions of the result. */
export function factsOf(
  user: { readonly self: Address; readonly store: Store },
  { id, peer }: Pick<Chat, 'id' | 'peer'>,
  group: GroupState | undefined,
): ChatFacts {
  const { self, store } = user;
  return {
    self,
    peer,
    group,
    isMine: key => isOwn(user, key),
    isBlocked: key => isBlocked(user, key),
    retiredSince: key => store.retiredKeys.value?.[key],
    roster: peer
      ? undefined
      : {
          people: store.personMap.value,
          hasDeparted: key => hasDeparted(store, key),
          isStranger: key => isListedHere(store, group) && store.isStranger(key).value,
          wasAdmin: (key, hlc) =>
            (store.tables.admissions.get('current')?.admins ?? []).some(
              ({ user: admin, from, until }) =>
                admin === key && compareHlc(from, hlc) <= 0 && (until === undefined || compareHlc(hlc, until) < 0),
            ),
          purgesOf: message => store.purges.value.ofMessage(id, message),
        },
  };
}
