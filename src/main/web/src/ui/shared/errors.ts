/** The reporting of unexpected errors in the UI. */
import { pageBase } from '../../base-url';
import { summaryOf } from '../../diagnostics';
import { isAbort, isExpected, isStorageFull, NotLoaded, reportIfUnexpected, tolerate } from '../../engine/base/errors';
import { type Parley, type Problem, Refusal } from '../../model';
import { receiveErrors } from '../../worker-errors';
import { showToast } from '../components/toast';
import { copyText } from './clipboard';
import { describeProblem } from './descriptions';
import { errorLog, logError, pageEnvironment } from './environment';

/** A `catch` handler that reports the error unless it is expected. */
export const reportUnexpected = tolerate(pageEnvironment);

/** Converts an error to a problem to display, and reports it if it is unexpected. */
export function problemOf(error: unknown): Problem {
  reportIfUnexpected(pageEnvironment, error);
  if (error instanceof Refusal) return error.problem;
  if (error instanceof NotLoaded) return { code: 'offline' };
  if (isStorageFull(error)) return { code: 'storage_full' };
  return isExpected(error) ? { code: 'refused', detail: String(error) } : { code: 'unexpected' };
}

/** Installs the handlers for uncaught errors, including those of the service worker. */
export function watchErrors(): void {
  const take = (event: Event, error: unknown): void => {
    event.preventDefault();
    const problem = problemOf(error);
    // Most uncaught errors come from a user's action, so show them. Those of browser extensions have no frame in the
    // client's scripts.
    if (isExpected(error) ? !isAbort(error) : summaryOf(error).frames.length > 0) showToast(describeProblem(problem));
  };
  // An event without an error is only a warning of the browser, for example about a ResizeObserver.
  addEventListener('error', event => event.error && take(event, event.error));
  addEventListener('unhandledrejection', event => take(event, event.reason));
  receiveErrors(pageBase(), logError).catch(reportUnexpected);
}

/** @param parley null if the engine has not started */
export function diagnosticsOf(parley: Parley | null): string {
  const script = document.querySelector<HTMLScriptElement>('script[src^="client/main"]');
  const build = /main-(\w+)\.js$/.exec(script?.src ?? '')?.[1];
  const all = { build, browser: navigator.userAgent, ...parley?.diagnostics(), errors: errorLog.list() };
  return JSON.stringify(all, undefined, 2);
}

export const copyDiagnostics = (parley: Parley | null): void => void copyText(diagnosticsOf(parley));
