/** The environment that the page gives to its engine. */
import { ErrorLog, type ErrorSummary } from '../../diagnostics';
import { browserEnvironment } from '../../engine/browser/environment';
import type { Time } from '../../model';

export const errorLog = new ErrorLog();
export const logError = (summary: ErrorSummary): void => errorLog.add(summary, currentTime());

export const pageEnvironment = browserEnvironment(logError);

/** The engine's corrected time. The times of messages, events and settings are on this clock, not on the device's. */
export const currentTime = (): Time => pageEnvironment.now();
