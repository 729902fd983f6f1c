/** The periods of which this device has all messages. What lies between them had expired before it could be fetched. */
import type { Period, Time } from '../../model';
import { required } from '../base/errors';
import { HOUR, MINUTE } from '../base/time';
import type { Coverage } from './documents';
import type { Store } from './store';

const CURRENT = 'current';
export const MAX_PERIODS = 64;
const MIN_ABSENCE_MS = HOUR;
const CATCH_UP_MS = 10 * MINUTE;

/** The periods with a complete history, oldest first. Archives and history transfers include them. Reactive. */
export const coveredPeriods = ({ tables }: Store): readonly Period[] => tables.coverage.get(CURRENT)?.periods ?? [];

/** The periods in which messages may be missing, oldest first. It is reactive. */
export function missingPeriods(store: Store): Period[] {
  const covered = coveredPeriods(store);
  return covered.slice(1).map(({ from }, i) => ({ from: required(covered[i], 'period').to, to: from }));
}

/** Adds periods of which this device now has all messages. */
export function withCovered(old: Coverage | undefined, periods: readonly Period[], now: Time): Coverage {
  const past = periods.map(({ from, to }) => ({ from, to: Math.min(to, now) })).filter(({ from, to }) => from < to);
  const joined: Period[] = [];
  for (const period of [...(old?.periods ?? []), ...past].sort((a, b) => a.from - b.from)) {
    const last = joined.at(-1);
    if (!last || last.to < period.from) joined.push(period);
    else joined[joined.length - 1] = { from: last.from, to: Math.max(last.to, period.to) };
  }
  return { ...old, periods: joined.slice(-MAX_PERIODS) };
}

/** Records that this device is in sync now, and has all messages from a time on. */
export async function noteInSync({ env, tables }: Store, from: Time): Promise<void> {
  const to = env.clock.earliestNow();
  await tables.coverage.change(CURRENT, old => {
    const last = old?.periods.at(-1)?.to ?? 0;
    return {
      ...withCovered(old, [{ from, to }], to),
      ...(to - last > MIN_ABSENCE_MS && { absence: { from: last, to } }),
    };
  });
}

/** When this device last had all messages. Right after an absence, it may still be storing those that it has missed. */
export function syncedAt({ env, tables }: Store): Time {
  const { periods, absence } = tables.coverage.at(CURRENT).peek() ?? {};
  return absence && env.clock.earliestNow() - absence.to < CATCH_UP_MS ? absence.from : (periods?.at(-1)?.to ?? 0);
}

/** The newest missing period, until the user has dismissed it. It is reactive. */
export function undismissedPeriod(store: Store): Period | undefined {
  const newest = missingPeriods(store).at(-1);
  return newest && newest.to > (store.tables.coverage.get(CURRENT)?.told ?? 0) ? newest : undefined;
}

export async function dismissMissing(store: Store): Promise<void> {
  const told = undismissedPeriod(store)?.to;
  if (told) await store.tables.coverage.change(CURRENT, old => old && { ...old, told });
}
