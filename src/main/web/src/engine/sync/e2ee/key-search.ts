/**
 * Decides how far back to search the key grants. Failures are cached, so that a permanently missing key causes no
 * repeated downloads.
 */
import type { Time } from '../../../model';
import { required } from '../../base/errors';
import { DAY } from '../../base/time';
import { MAX_AGE_DAYS } from '../../protocol/e2ee/key-rules';
import { timeOf } from '../../protocol/records';
import type { FailedSearch } from '../../store/documents';
import type { Waiting } from './undecrypted';

/**
 * For this long, a failed key search still covers old grants, which a restore or a healed partition may deliver late.
 */
const LATE_GRANTS_MS = 7 * DAY;
const MAX_KEYS = 1_024;

type Sought = Pick<Waiting, 'keyId' | 'hlc'>;

const earliestGrantFor = ({ hlc }: Sought): Time => timeOf(hlc) - (MAX_AGE_DAYS + 1) * DAY;

export class KeySearch {
  private readonly previous: FailedSearch | undefined;
  private readonly failed: ReadonlySet<string>;

  constructor(
    previous: FailedSearch | undefined,
    private readonly secretHash: string,
    private readonly round: string,
    private readonly now: Time,
  ) {
    this.previous = previous?.secretHash === secretHash && previous.last <= now ? previous : undefined;
    this.failed = new Set(this.previous?.keyIds);
  }

  /** The time from which on an unread grant could have the key of one of these messages; infinite if none could. */
  since(messages: readonly Sought[]): Time {
    return messages.reduce((earliest, message) => Math.min(earliest, this.sinceFor(message)), Infinity);
  }

  /**
   * Whether an earlier search covers a message's key. A new message can use an old key, and its short search does not
   * cover older messages.
   */
  private hasFailed(message: Sought): boolean {
    return this.failed.has(message.keyId) && earliestGrantFor(message) >= required(this.previous, 'search').since;
  }

  private sinceFor(message: Sought): Time {
    const { previous } = this;
    if (previous && this.hasFailed(message)) {
      // Within a sync round, events deliver every new grant.
      if (previous.round === this.round) return Infinity;
      if (previous.last - previous.first > LATE_GRANTS_MS) return previous.last - DAY;
    }
    return earliestGrantFor(message);
  }

  /** Returns the negative cache entry for these messages' keys, or the previous entry if nothing has changed. */
  outcome(messages: readonly Sought[]): FailedSearch | undefined {
    const { previous, secretHash, round, now } = this;
    const keyIds = [...new Set(messages.map(({ keyId }) => keyId))].slice(0, MAX_KEYS);
    if (keyIds.length === 0) return undefined;
    const since = messages.reduce((earliest, message) => Math.min(earliest, earliestGrantFor(message)), Infinity);
    if (!previous || since < previous.since || keyIds.some(id => !this.failed.has(id)))
      return { keyIds, secretHash, round, since, first: now, last: now };
    return previous.round === round ? previous : { ...previous, keyIds, round, last: now };
  }
}
