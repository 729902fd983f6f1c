import { defineConfig } from '@playwright/test';
import { WAIT_MS } from '../support/wait.mjs';

export default defineConfig({
  testMatch: '*.test.mjs',
  outputDir: '../../../../target/web-reports/browser',
  // Node.js loads JavaScript as it is, which is faster than through Playwright's compiler.
  build: { external: ['**/*.mjs'] },
  // A flaky test has a race, and must fail.
  retries: 0,
  forbidOnly: process.env.CI === 'true',
  // Without run.mjs, which passes more, each worker would build the node and start a JVM.
  workers: 1,
  timeout: 5 * 60_000,
  reportSlowTests: null,
  expect: { timeout: WAIT_MS },
  use: {
    actionTimeout: WAIT_MS,
    navigationTimeout: WAIT_MS,
    screenshot: 'only-on-failure',
    // DOM snapshots and requests cost about 40 % more CPU time, so run.mjs leaves them out when it runs several files.
    trace: { mode: 'retain-on-failure', snapshots: !process.env.TEST_SMALL_TRACES, screenshots: false },
  },
});
