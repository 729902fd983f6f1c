// Runs in the process of a test file, and sends its results to test-process.mjs.
import { writeSync } from 'node:fs';
import { Transform } from 'node:stream';
import { inspect } from 'node:util';

const MAX_DETAILS = 20_000;

/** The name of the test that waits for the file to load. It does not count. */
export const LOADING = 'before the first test';

/** Writes at once, since the event loop may never turn again. */
export const send = event => writeSync(3, `${JSON.stringify(event)}\n`);

export const sendFailure = (error, test) => send({ type: 'fail', test, details: inspect(error).slice(0, MAX_DETAILS) });

/** After the end come only totals. */
let hasEnded = false;

function report({ type, data }) {
  const { name, details, skip, todo } = data;
  // The suite of a cancelled test fails next, with the cause.
  if (type === 'test:fail' && details.error.failureType !== 'cancelledByParent')
    sendFailure(details.error.cause ?? details.error, name);
  else if (type === 'test:pass' && (skip || todo)) send({ type: 'skip', reason: name });
  else if (type === 'test:pass' && details.type !== 'suite' && name !== LOADING)
    send({ type: 'pass', test: name, ms: details.duration_ms });
  else if (type === 'test:diagnostic' && !hasEnded) console.log(data.message);
  else if (type === 'test:plan' && data.nesting === 0) {
    hasEnded = true;
    send({ type: 'end' });
  }
}

// A generator would still have events to handle when --test-force-exit ends the process.
export default new Transform({ writableObjectMode: true, transform: (event, _, done) => done(null, report(event)) });
