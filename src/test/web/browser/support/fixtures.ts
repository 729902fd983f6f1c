/** The fixtures of the browser tests. A test gets one by naming it: `test('…', async ({ browser, twoNodes }) => …)`. */
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test as base, type Page } from '@playwright/test';
import { prepareClasses } from '../../runner/build.mjs';
import { startNodeServer } from '../../runner/node-server.mjs';
import { directory, Node, privateNetwork, startCommand } from '../../support/nodes.mjs';
import { serveSample } from '../sample/server.mjs';
import { open, openContexts, type PageOptions } from './browser.mjs';
import { launchOptions } from './chromium.mjs';

/** The variables of a node's environment, such as `PARLEY_FIRST_GROUP`. */
type Settings = Readonly<Record<string, string | number | boolean>>;

/** Real nodes, which start empty. They run until the tests of the file have ended. */
export interface Nodes {
  /** Returns a node that is yet to be started. */
  create(name: string, settings?: Settings): Node;
  start(name: string, settings?: Settings): Promise<Node>;
  /** Takes the settings of each node by its name. The first founds a private network, and the others join it. */
  privateNetwork(settings: Readonly<Record<string, Settings>>): Promise<Node[]>;
}

interface ChromiumOptions {
  /** The headless shell, which is the default, has no notifications. */
  readonly full?: boolean;
  readonly flags?: readonly string[];
}

interface TestFixtures {
  /** Runs `steps` in the interface with sample data, which needs no node. `sample/page.ts` reads the query. */
  visit: (query: string, options: PageOptions, steps: (page: Page) => Promise<unknown>) => Promise<void>;
  /** Runs what the test has deferred when it ends, also after a failure. */
  cleanup: AsyncDisposableStack;
  /** Fails a test during which a node has logged an ERROR. Any failed test gets the logs as attachments. */
  logCheck: void;
  /** Closes the pages that a test has opened, unless the next test of a story needs them. */
  pageClosing: void;
}

interface WorkerFixtures {
  chromiumOptions: ChromiumOptions;
  isStory: boolean;
  nodes: Nodes;
  /** Two open nodes that are peers. `url` is the page of the first, and `elsewhere` that of `parley web` for the second. */
  twoNodes: { readonly url: string; readonly elsewhere: string; readonly operatorCode: string };
  /** The address of the interface with sample data. */
  sampleUrl: string;
}

/** The settings of a node that admits strangers, so that their chats are message requests. */
export const OPEN = { PARLEY_ACCESS: 'open' };

const LOGS = join(directory, 'logs');
const NODE_ERRORS = join(LOGS, 'node-errors.log');
mkdirSync(LOGS);
Object.assign(process.env, { TEST_REPORTS: LOGS, TEST_NODE_ERRORS: NODE_ERRORS });

// No program that a test has started outlives its worker.
const children: ChildProcess[] = [];
subscribe('child_process', message => children.push((message as { process: ChildProcess }).process));
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
});

function assertNoNodeErrors(): void {
  if (!existsSync(NODE_ERRORS)) return;
  const errors = readFileSync(NODE_ERRORS, 'utf8');
  rmSync(NODE_ERRORS);
  throw new Error(`a node logged an ERROR: ${errors}`);
}

export const test = base.extend<TestFixtures, WorkerFixtures>({
  chromiumOptions: [{}, { scope: 'worker', option: true }],
  isStory: [false, { scope: 'worker', option: true }],

  launchOptions: [
    ({ chromiumOptions: { full, flags } }, use, { project }) =>
      use(launchOptions({ full: full || project.use.headless === false, flags })),
    { scope: 'worker' },
  ],

  nodes: [
    async ({}, use) => {
      // With run.mjs, all workers share one JVM.
      const jvm = process.env.TEST_NODE_SERVER
        ? undefined
        : await startNodeServer(prepareClasses({ servesPage: true }));
      Object.assign(process.env, jvm?.environment);
      const created: Node[] = [];
      const create: Nodes['create'] = (name, settings) => {
        const node = new Node(name, settings);
        created.push(node);
        return node;
      };
      await use({
        create,
        start: (name, settings) => create(name, settings).start(),
        privateNetwork: all => privateNetwork(...Object.entries(all).map(([name, settings]) => create(name, settings))),
      });
      await Promise.all([...openContexts].map(context => context.close()));
      await Promise.all(created.filter(node => node.isRunning).map(node => node.stop()));
      assertNoNodeErrors();
    },
    // The first start may have to compile the node.
    { scope: 'worker', timeout: 15 * 60_000 },
  ],

  twoNodes: [
    async ({ nodes }, use) => {
      const { url, peerAddress, operatorCode } = await nodes.start('first', OPEN);
      const second = await nodes.start('second', { ...OPEN, PARLEY_P2P_BOOTSTRAP: peerAddress });
      const { child } = startCommand(['web', '--node', second.plainUrl, '--port', '0', '--no-open']);
      const [elsewhere] = await once(createInterface(child.stdout!), 'line');
      await use({ url, elsewhere, operatorCode });
    },
    { scope: 'worker' },
  ],

  sampleUrl: [
    async ({}, use) => {
      const server = await serveSample();
      await use(server.address);
      server.close();
    },
    { scope: 'worker' },
  ],

  visit: ({ browser, sampleUrl }, use) =>
    use(async (query, options, steps) => {
      // Animations cost CPU time, and clicks wait for them.
      const page = await open(browser, sampleUrl + query, { reducedMotion: 'reduce', ...options });
      await page.locator('#parley > *').first().waitFor();
      await steps(page);
      await page.context().close();
    }),

  cleanup: async ({}, use) => {
    await using cleanup = new AsyncDisposableStack();
    await use(cleanup);
  },

  logCheck: [
    async ({}, use, testInfo) => {
      await use();
      if (testInfo.status !== testInfo.expectedStatus)
        for (const name of readdirSync(LOGS)) await testInfo.attach(name, { path: join(LOGS, name) });
      assertNoNodeErrors();
    },
    { auto: true, box: true },
  ],

  pageClosing: [
    async ({ isStory }, use) => {
      const earlier = new Set(openContexts);
      await use();
      if (!isStory) await Promise.all([...openContexts.difference(earlier)].map(context => context.close()));
    },
    { auto: true, box: true },
  ],
});

/**
 * Declares a file whose tests share what its `beforeAll` has set up, and run in any order. Like a story, it gets a
 * worker of its own, since Playwright starts one for each set of options. So no other file sees its nodes.
 */
export function independentTests(options: ChromiumOptions = {}): void {
  test.use({ chromiumOptions: options });
}

/** Declares a file in which each test continues from the previous one. After a failure, the others are skipped. */
export function story(options: ChromiumOptions = {}): void {
  test.use({ chromiumOptions: options, isStory: true });
  test.describe.configure({ mode: 'serial' });
  let hasBegun = false;
  test.beforeEach(({}, { file, line }) => {
    const firstLine =
      readFileSync(file, 'utf8')
        .split('\n')
        .findIndex(text => /^\s*test\(/.test(text)) + 1;
    if (!hasBegun && line !== firstLine) throw new Error('This test continues a story. Run its whole file.');
    hasBegun = true;
  });
}
