import { DAY } from '../../engine/base/time';
import type { Parley } from '../../model';

/** Safari deletes a site's data after seven days without a visit, so the reminder returns well before that. */
const PUT_OFF_MS = 3 * DAY;

export const putOffReminder = (parley: Parley): void => parley.change({ remindAfter: Date.now() + PUT_OFF_MS });
