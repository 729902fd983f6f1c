// Playwright's retrying assertions. `expect(fn).toPass()` ignores this timeout: use `eventually` of wait.mjs instead.
import { expect as base } from '@playwright/test';
import { WAIT_MS } from '../../support/wait.mjs';

export const expect = base.configure({ timeout: WAIT_MS });
