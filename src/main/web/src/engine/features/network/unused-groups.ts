/** Finds the groups that should be purged together with their creator. */
import type { Address, ChatId } from '../../../model';
import { groupId, type GroupKind } from '../../protocol/records';
import type { Session } from '../../sync/session';
import { isHash, require } from '../../protocol/wire';

/** Limits a purge, since each op lists only 18 chats and stays in the roster permanently. */
const MAX_GROUPS = 9_000;
/** Bounds the pagination, since a hostile node could send pages forever. */
const MAX_PAGES = 400;
const PAGE = 500;

interface Page {
  groups: { kind: GroupKind; nonce: string }[];
  next: string | null;
}

/**
 * Lists the unused groups of some creators. The ids are derived locally, so a node cannot slip in other people's
 * groups.
 */
export async function unusedGroupsOf({ api }: Session, creators: readonly Address[]): Promise<ChatId[]> {
  const found: ChatId[] = [];
  for (const creator of creators) {
    for (let pages = 0, after = ''; pages < MAX_PAGES && found.length < MAX_GROUPS; pages++) {
      const { groups, next } = await api.get<Page>(`/network/unused-groups/${creator}?limit=${PAGE}${after}`);
      require(groups.length <= PAGE && groups.every(({ nonce }) => /^[0-9a-f]{32}$/.test(nonce)), 'groups');
      found.push(...groups.map(({ kind, nonce }) => groupId(creator, kind, nonce)));
      if (!isHash(next)) break;
      after = `&after=${next}`;
    }
  }
  return found.slice(0, MAX_GROUPS);
}
