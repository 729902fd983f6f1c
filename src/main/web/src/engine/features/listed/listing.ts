/** Lists and joins the groups that are open to all people of a private network. */
import { type Address, type ChatId, Refusal } from '../../../model';
import type { ListedGroup } from '../../../network';
import { reportIfUnexpected } from '../../base/errors';
import { lastLeave } from '../../protocol/group';
import { clean } from '../../protocol/names';
import { resolved } from '../../protocol/rules/resolve';
import { isAddress, isHash, require } from '../../protocol/wire';
import { acceptingPosition } from '../../store/chat-state';
import type { Groups } from '../../sync/groups';
import { isDailyLimit, isTemporary } from '../../sync/node/problems';
import { postOps } from '../../sync/op-sender';
import type { Session } from '../../sync/session';
import { acceptChat, type AcceptParts } from '../actions/accept';

export const MAX_GROUPS_FOR_EVERYONE = 16;
const PAGE = 100;
const MAX_PAGES = 20;
const TITLE_CHARS = 256;
const STATES: readonly ListedGroup['state'][] = ['member', 'open', 'due', 'banned'];

interface WireListedGroup extends Omit<ListedGroup, 'id' | 'forEveryone'> {
  readonly chat_id: ChatId;
  readonly everyone: boolean;
}

export interface ListingParts extends AcceptParts {
  readonly groups: Groups;
}

function checked({
  chat_id: id,
  kind,
  title,
  members,
  admins,
  creator,
  everyone,
  state,
}: WireListedGroup): ListedGroup {
  require(isHash(id) && (kind === 'group' || kind === 'channel') && STATES.includes(state), 'fields');
  require(typeof title === 'string' && [members, admins].every(Number.isSafeInteger), 'fields');
  return {
    id,
    kind,
    title: clean(title.slice(0, TITLE_CHARS)),
    members,
    admins,
    ...(isAddress(creator) && { creator }),
    forEveryone: everyone,
    state,
  };
}

/** Fetches the listed groups as the node reports them, unverified. */
export async function listedGroups({ api }: Session): Promise<ListedGroup[]> {
  const all: ListedGroup[] = [];
  for (let pages = 0, after = ''; pages < MAX_PAGES; pages++) {
    const { groups, next } = await api.get<{ groups: WireListedGroup[]; next: unknown }>(
      `/network/groups?limit=${PAGE}${after}`,
    );
    require(Array.isArray(groups), 'a list of groups');
    all.push(...groups.slice(0, PAGE).map(checked));
    if (!isHash(next)) break;
    after = `&after=${next}`;
  }
  return all;
}

/**
 * Requests that the node sign a join. Idempotent.
 * @param user defaults to the caller; only an admin of the network may name another
 */
export async function postListedJoin({ api }: Session, id: ChatId, user?: Address): Promise<void> {
  await postOps(api, `/network/groups/${id}/join`, user ? { user } : {});
}

export async function joinListed(parts: ListingParts, id: ChatId): Promise<void> {
  await postListedJoin(parts.session, id);
  await parts.groups.refresh(id);
  const chat = parts.session.store.tables.chat.at(id).peek();
  // A node that lacks the user's leave reports success without signing a join.
  if (!chat?.role) throw new Refusal({ code: 'node_withholds' });
  await acceptChat(parts, id, acceptingPosition(chat));
}

/** Checks locally whether the user has left a group, since a node restored from a backup may have lost the leave. */
async function hasLeft({ self, store }: Session, id: ChatId): Promise<boolean> {
  const { ops = [] } = (await store.tables.group.read(id)) ?? {};
  const state = resolved(ops);
  return state !== undefined && lastLeave(state, ops, self) !== undefined;
}

/** Auto-joins the listed groups that the user should be in. Rejects only on retryable errors. */
export async function joinDueGroups(parts: ListingParts): Promise<void> {
  const { session } = parts;
  let failure: unknown;
  for (const { id, state } of await listedGroups(session)) {
    if (state !== 'due' || (await hasLeft(session, id))) continue;
    await joinListed(parts, id).catch(e => {
      reportIfUnexpected(session.env, e);
      if (isTemporary(e) && !isDailyLimit(e)) failure = e;
    });
  }
  if (failure) throw failure;
}
