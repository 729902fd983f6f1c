/** The links of a group or of the roster, as the node lists them. This also works if the ops cannot be resolved. */
import { type Address, type ChatId, Refusal, type Time } from '../../../model';
import type { LinkState } from '../../../network';
import type { Environment } from '../../base/environment';
import { DAY } from '../../base/time';
import type { GroupKind } from '../../protocol/records';
import { isAddress, isHash } from '../../protocol/wire';
import { hasCode } from '../../sync/node/api';
import { problemOf } from '../../sync/node/problems';
import { type Change, sendAndStoreOps, type SendOptions } from '../../sync/op-sender';
import type { Session } from '../../sync/session';

/** The pagination limit for listing links, at up to 100 links per page. */
const MAX_PAGES = 50;
/**
 * How many limited ops (joins by links or nodes) the user's ops may reference per day without confirmation. Referenced
 * ops are kept permanently.
 */
export const MAX_UNCONFIRMED_JOINS = 200;

/** A group, a channel or the roster. */
export interface GroupRef {
  readonly id: ChatId;
  readonly kind: GroupKind;
}

export interface Invitation {
  readonly address: Address;
  readonly op_id: string;
  readonly author: Address;
  readonly maker: Address;
  readonly created: Time;
  readonly expires: Time | null;
  readonly uses: number | null;
  readonly used: number;
  readonly for_nodes: boolean;
  readonly admin?: boolean;
  readonly approval?: boolean;
  readonly replaces?: Address | undefined;
  readonly group: ChatId | null;
  readonly state: LinkState;
  readonly joined: readonly Address[];
}

interface Page {
  readonly heads: readonly string[];
  readonly own_adds: readonly string[];
  readonly invitations: readonly Invitation[];
  readonly next: Address | null;
}

/** Runs work, and converts its failure to a problem that the UI can display. */
export const explained = <T>(env: Environment, work: () => Promise<T>): Promise<T> =>
  work().catch(e => Promise.reject(new Refusal(problemOf(env, e))));

export const firstPage = ({ api }: Session, chat: ChatId) => api.get<Page>(`/groups/${chat}/invitations?limit=1`);

/** Fetches the unterminated invite links: all of them for an admin, otherwise the user's own. */
export async function invitationsOf({ api }: Session, chat: ChatId): Promise<Invitation[]> {
  const all: Invitation[] = [];
  for (let pages = 0, after = ''; pages < MAX_PAGES; pages++) {
    const { invitations, next } = await api.get<Page>(`/groups/${chat}/invitations?limit=100${after}`);
    all.push(...invitations.slice(0, 100));
    if (!isAddress(next)) break;
    after = `&after=${next}`;
  }
  return all.filter(
    ({ address, maker, op_id, group }) =>
      isAddress(address) && isAddress(maker) && isHash(op_id) && (!group || isHash(group)),
  );
}

/** Sends an admin's ops on top of the heads that the node reports, and retries after a concurrent change. */
export async function changeAsAdmin(
  session: Session,
  { id, kind }: GroupRef,
  changes: readonly Omit<Change, 'kind'>[],
  options: SendOptions = {},
): Promise<void> {
  const ops = changes.map(change => ({ ...change, kind }));
  for (let attempt = 0; ; attempt++) {
    const { heads } = await firstPage(session, id);
    try {
      await sendAndStoreOps(session, id, ops, heads, options);
      return;
    } catch (e) {
      if (!hasCode(e, 'stale_prev') || attempt > 0) throw e;
    }
  }
}

/**
 * Send options that count the limited ops being referenced, and fail with `many_joins` if the user must confirm them.
 */
export const withJoinConfirmation = (
  { store }: Session,
  confirmed = false,
): Required<Pick<SendOptions, 'beforeReferencing'>> => ({
  async beforeReferencing(more) {
    const now = store.env.now();
    const known = store.tables.network.at('current').peek()?.named;
    const { since, count } = known && now - known.since < DAY ? known : { since: now, count: 0 };
    if (count + more > MAX_UNCONFIRMED_JOINS && !confirmed)
      throw new Refusal({ code: 'many_joins', count: count + more });
    const named = confirmed ? undefined : { since, count: count + more };
    await store.tables.network.change('current', old => ({ ...old, named }));
  },
});

const removal = (link: Address) => ({ op: 'remove', target: link, role: 'invitation' }) as const;

/** Terminates an invite link. Its invitees stay members. */
export const terminateLink = (
  session: Session,
  groupRef: GroupRef,
  link: Address,
  confirmed?: boolean,
): Promise<void> =>
  changeAsAdmin(session, groupRef, [removal(link)], {
    ...withJoinConfirmation(session, confirmed),
    turnsLinkOff: true,
  });

/** Terminates an invite link with an op that descends from none of its joins, which makes them unauthorized. */
export async function revokeLinkAndJoins(
  session: Session,
  { id, kind }: GroupRef,
  { address, op_id }: Invitation,
): Promise<void> {
  const { own_adds: own } = await firstPage(session, id);
  await sendAndStoreOps(session, id, [{ ...removal(address), kind }], [...own, op_id], { undo: true });
}
