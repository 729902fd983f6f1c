import { dialog, press, steps } from './steps.mjs';

/** Shows a state of node-state.ts, or one of the kinds of access without a state. */
export const node =
  (kind, more = {}) =>
  async page => {
    await page.locator('.operator main > *').waitFor();
    await page.evaluate(
      ([kind, more]) => {
        const make = window.nodes[kind];
        const view = make ? { access: 'operator', state: make(Date.now()) } : { access: kind };
        window.parley.node.view.value = { ...view, ...more };
      },
      [kind, more],
    );
  };

const sheet = (...buttons) => steps(node('troubled'), ...buttons.map(press), dialog);

export default [
  ['one node is offline', node('oneOffline')],
  ['problems', node('troubled')],
  ['new node', node('alone')],
  ['many nodes', node('crowded')],
  ['node does not respond', node('well', { silentSince: Date.now() })],
  ['wrong clock', node('unknown', { clockAheadMs: 240_000 })],
  ['this node', sheet(/^This server/)],
  ['another node', sheet(/Behind/)],
  ['block a node', sheet(/Behind/, 'Block server')],
  ['block a user', sheet(/^Block: 0xd6fa/)],
  ['add a node', sheet('Add a server')],
  ['all addresses', sheet('All addresses')],
  ['bootstrap nodes', sheet('Bootstrap servers')],
  ['blocked nodes', sheet('Blocked servers')],
  ['check of the database', sheet('Check the database')],
  ['log level', sheet('Log level')],
  ['report', sheet('Diagnostic report')],
  ['one-time code', node('claimable')],
  ['not an operator', node('stranger')],
].map(([name, steps]) => [name, '#operator', steps]);
