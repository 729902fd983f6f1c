// Runs in the process of a test file, before that file.
import { beforeEach } from 'node:test';
import { send, sendFailure } from './reporter.mjs';

beforeEach(({ name }) => void send({ type: 'start', test: name }));

// Node.js would report these only at the end, unless the running test has caused them.
process.on('uncaughtExceptionMonitor', error => sendFailure(error));
process.on('unhandledRejection', error => sendFailure(error));

// The listeners for "exit" stop the browsers.
process.on('SIGTERM', () => process.exit(1));
