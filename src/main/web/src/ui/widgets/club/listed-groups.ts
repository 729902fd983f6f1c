/** Helpers for the screens that show listed groups. */
import { useComputed } from '@preact/signals';
import { fold } from '../../../fold';
import type { Parley } from '../../../model';
import type { ListedGroup } from '../../../network';
import { useParley } from '../../shared/context';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { type Loaded, useLoad } from '../../shared/use-load';

/** The groups that are open to everybody. There are none outside a private network. */
export function useListedGroups(): Loaded<readonly ListedGroup[]> {
  const { connection, conversations, listed, network } = useParley();
  const isInNetwork = network.value !== undefined;
  const isLive = connection.value.state === 'live';
  const joined = useComputed(() => conversations.value.filter(chat => chat.listed && chat.role).length).value;
  return useLoad(async () => (isInNetwork ? listed.list() : []), [isInNetwork, isLive, joined]);
}

/** The last answer outlives the component, so that rows do not shift each time that it is mounted. */
let hasGroupToJoin = false;

export function useHasGroupToJoin(): boolean {
  const groups = useListedGroups().value;
  if (groups) hasGroupToJoin = groups.some(({ state }) => state === 'open');
  return hasGroupToJoin;
}

/** The groups whose titles contain a text, whatever its case and accents. */
export const filterGroups = (groups: readonly ListedGroup[], text: string): ListedGroup[] =>
  groups.filter(({ title }) => fold(title).includes(fold(text.trim())));

/** Opens a group, after joining it if necessary. */
export async function enterGroup({ conversations, archived, listed }: Parley, { id }: ListedGroup): Promise<void> {
  const isMember = [...conversations.value, ...archived.value].some(chat => chat.id === id && chat.role);
  if (!isMember) await listed.join(id);
  go({ at: 'chat', chat: id });
}

/** Formats a group's subtitle, such as "14 members · Only admins post". */
export function describeGroup({ members, kind }: ListedGroup): string {
  const size = t('member.count', { count: members });
  return kind === 'channel' ? `${size} · ${t('create.announcements')}` : size;
}
