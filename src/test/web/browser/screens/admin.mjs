import { node } from './operator.mjs';
import { dialog, inNetwork, press, see, steps } from './steps.mjs';

/** The admin's page. `state` is that of the node; see `node`. */
export const admin = (state = 'well', more = {}) =>
  steps(node(state), inNetwork({ role: 'admin', ...more }), see('Ada Ferreira'));

/** The admin's page for the servers. */
export const server = (...args) => steps(admin(...args), press(/^Server/), see('Boathouse'));

export const flood = page => page.evaluate(() => window.parley.roster.flood());

/** Chooses an item of a menu, which is a sheet on phones. */
export const choose = name => page => page.locator('dialog[open] button', { hasText: name }).click();

export default [
  ['admin', admin()],
  ['alarm', steps(flood, admin())],
  ['server', server()],
  ['invite links', steps(admin(), page => page.getByText('Otto Brandt').scrollIntoViewIfNeeded())],
  ['a node is offline', server('oneOffline')],
  ['a frozen group', steps(server('frozen'), see(/Ada Ferreira.*wrote most of them/))],
  ['not an admin', steps(node('stranger'), inNetwork(), see('Message an admin'))],
  ['not ready for recovery', server('unprepared')],
  ['hostile node', steps(flood, server('well', { name: 'W'.repeat(64) }))],
  ['remove a hostile node', steps(flood, server(), press('Remove server'), see('A server can read'))],
  ['node', steps(flood, server(), press(/Raspberry/), dialog)],
  ['add a node', steps(server(), press('Add a server'), see('parley node'))],
  ['invite people', steps(admin(), press('Invite people'), see('Approve new members'))],
  ['remove a person', steps(admin(), press(/Options for .Ada/), choose('Remove member'), see('joined through them'))],
  ['hand over', steps(admin(), press(/Options for .Ada/), choose('Hand over'), see('the only admin'))],
  ['add an outsider', steps(admin(), press('Otto Brandt'), choose('Add as a member'), see('closed groups'))],
  ['shorter time', steps(admin(), page => page.getByLabel('Keep messages for').selectOption('30'), dialog)],
].map(([name, steps]) => [name, '#operator', steps]);
