// Which Chromium the tests use, and how they start it.
import { existsSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { findProgram } from '../../support/programs.mjs';

const FULL = ['chromium', 'chromium-browser', 'google-chrome'];

// No page uses WebGL, and to emulate a GPU takes CPU time. The fake microphone beeps. The headless shell
// cannot ask for it, whatever permissions a page has.
const FLAGS = [
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--use-fake-device-for-media-stream',
  '--use-fake-ui-for-media-stream',
];

const pathOf = full => process.env.CHROMIUM ?? findProgram(...(full ? [] : ['chromium-headless-shell']), ...FULL);

export const hasChromium = () => pathOf(false) !== undefined || existsSync(chromium.executablePath());

/**
 * The headless shell takes half the CPU of the `full` browser, but has no notifications. Without a Chromium on the path,
 * Playwright takes the one that it has installed.
 * @param {{ full?: boolean, flags?: readonly string[] }} options
 */
export function launchOptions({ full = false, flags = [] } = {}) {
  const executablePath = pathOf(full);
  return { executablePath, channel: full && !executablePath ? 'chromium' : undefined, args: [...FLAGS, ...flags] };
}
