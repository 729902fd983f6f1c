/** For how long nodes keep messages, as far as this device knows. */
import { DAY } from '../base/time';
import type { Store } from './store';

/** The retention that is assumed unless a private network sets another. */
const DEFAULT_DAYS = 30;
const UNLIMITED_DAYS = 36_500;

const messageDays = ({ tables }: Store): number =>
  (tables.network.at('current').peek()?.roster?.settings.messageDays ?? DEFAULT_DAYS) || Infinity;

/** For how many days a node may still deliver a message. It is never below the default, whatever a node claims. */
export const retentionDays = (store: Store): number =>
  Math.min(UNLIMITED_DAYS, Math.max(DEFAULT_DAYS, messageDays(store)));

/** After how long nodes delete a message. */
export const expiryMs = (store: Store): number => messageDays(store) * DAY;

/**
 * The retention that applies to what is posted now. A shorter one that an admin has set comes into force a week later,
 * but then for today's records too.
 * @param current the node's retention in days; 0 or undefined for no limit
 */
export const upcomingDays = ({ tables }: Store, current: number | undefined): number =>
  Math.min(current || Infinity, tables.network.at('current').peek()?.roster?.settings.messageDays || Infinity);
