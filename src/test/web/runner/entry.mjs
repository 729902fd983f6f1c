// The main module of a test file's process. Its argument is that file.
import { beforeEach, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { progress } from '../support/wait.mjs';
import { LOADING, send, sendFailure } from './reporter.mjs';

// A test closes a tab without ending a process, so the Web Locks of Node.js would stay held. See web-locks.ts.
Reflect.deleteProperty(Object.getPrototypeOf(navigator), 'locks');

const loaded = import(pathToFileURL(process.argv[2]).href);

// The process ends after the last known test, which would leave out those behind a top-level `await`.
void test(LOADING, () => loaded);

beforeEach(({ name }) => {
  if (name === LOADING) return;
  send({ type: 'start', test: name });
  progress.publish('the start of the test');
});

const stallMs = Number(process.env.TEST_STALL_MS);
if (stallMs > 0) {
  let lastStep = 'the start of the file';
  const fail = () => sendFailure(new Error(`no progress for ${stallMs / 1000} s; the last step was: ${lastStep}`));
  const timer = setTimeout(fail, stallMs).unref();
  progress.subscribe(step => {
    lastStep = step;
    timer.refresh();
  });
}

// Node.js would report these only at the end, unless the running test has caused them.
process.on('uncaughtExceptionMonitor', error => sendFailure(error));
process.on('unhandledRejection', error => sendFailure(error));
