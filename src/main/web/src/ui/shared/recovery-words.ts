import { DAY } from '../../engine/base/time';
import type { Parley } from '../../model';

/** Safari deletes a site's data after seven days without a visit, so the reminder returns well before that. */
const SNOOZE_MS = 3 * DAY;

export const snoozeReminder = (parley: Parley): void => parley.change({ remindAfter: Date.now() + SNOOZE_MS });
