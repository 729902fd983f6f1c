// The main module of a test file's process. Its argument is that file.
import { beforeEach } from 'node:test';
import { pathToFileURL } from 'node:url';
import { send, sendFailure } from './reporter.mjs';
import { stopHooks } from './stop-hooks.mjs';

const loaded = import(pathToFileURL(process.argv[2]).href);

beforeEach(async ({ name }) => {
  // The process ends after the last known test, which would leave out those behind a top-level `await`.
  await loaded;
  send({ type: 'start', test: name });
});

// Node.js would report these only at the end, unless the running test has caused them.
process.on('uncaughtExceptionMonitor', error => sendFailure(error));
process.on('unhandledRejection', error => sendFailure(error));

// The listeners for "exit" stop the browsers.
process.on('SIGTERM', () => void Promise.allSettled(stopHooks.map(hook => hook())).then(() => process.exit(1)));
