import { pageBase } from '../base-url';
import { summaryOf } from '../diagnostics';
import { isAbort, isExpected } from '../engine/base/errors';
import { receiveErrors } from '../worker-errors';
import { showToast } from './components/toast';
import { describeProblem } from './shared/descriptions';
import { logError } from './shared/environment';
import { problemOf, reportUnexpected } from './shared/errors';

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
