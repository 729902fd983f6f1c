// The main module of a test file's process. Its argument is that file.
import { beforeEach } from 'node:test';
import { pathToFileURL } from 'node:url';
import { progress } from '../wait.mjs';
import { send, sendFailure } from './reporter.mjs';
import { stopHooks } from './stop-hooks.mjs';

// A test closes a tab without ending a process, so the Web Locks of Node.js would stay held. See web-locks.ts.
Reflect.deleteProperty(Object.getPrototypeOf(navigator), 'locks');

const loaded = import(pathToFileURL(process.argv[2]).href);

beforeEach(async ({ name }) => {
  // The process ends after the last known test, which would leave out those behind a top-level `await`.
  await loaded;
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

// The listeners for "exit" stop the browsers.
process.on('SIGTERM', () => void Promise.allSettled(stopHooks.map(hook => hook())).then(() => process.exit(1)));
