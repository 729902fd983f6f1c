import { signal } from '@preact/signals';
import { Refusal } from 'model';
import type { Authors, NodeState, Operator, Peer, View, RecoveryCheck } from 'operator';
import { ada } from './people';

export const SELF = '16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW';
export const PEERS = [
  '16Uiu2HAm7QkbUn1q8pxPuhBPDPeEvEs4GDhXvTYrxd1bN6YdVvqP',
  '16Uiu2HAkyKZzXjS5oyyUt9xpTLjE1KLXBSQJJSmBXxVvWq8TnR2u',
  '16Uiu2HAm3pF7h1oMm4dJwZ1sPu5nSEp2ZsG8b8aTNw6D5hLx9cKe',
] as const;

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const peer = (id: string, now: number, about: Partial<Peer>): Peer => ({
  peer_id: id,
  address: `/ip4/192.0.2.${id === PEERS[1] ? 9 : 24}/tcp/4001`,
  direction: 'outbound',
  agent: 'parley/0.1.0',
  state: 'same',
  since: now - 3 * DAY,
  round_trip_ms: 35,
  equal_ms_ago: 12 * SECOND,
  to_fetch: 0,
  to_send: 0,
  clock_ms: 4,
  lost: null,
  last_comparison: 'equal',
  ...about,
});

function fine(code: RecoveryCheck['code'], text: string): RecoveryCheck {
  return { code, risk: 'ok', text, step: null, help: '/docs/run/disaster-recovery' };
}

/** A node that is well, among three others. */
export function well(now: number): NodeState {
  return {
    state: 'well',
    problems: [],
    node: { peer_id: SELF, version: '0.1.0', started: now - 3 * DAY, now, log: { level: 'info', until: null } },
    records_received: 1_601,
    peer_count: 3,
    peers: [
      peer(PEERS[0], now, {}),
      peer(PEERS[1], now, { round_trip_ms: 8, direction: 'inbound' }),
      peer(PEERS[2], now, { round_trip_ms: 210, since: now - HOUR }),
    ],
    bootstrap: [
      {
        peer_id: PEERS[0],
        addresses: ['/dns4/node.example.org/tcp/4001'],
        connected: true,
        by: 'settings',
        error: null,
      },
    ],
    blocked: [],
    messages: { total: 1_203_344, per_minute: 1_204 },
    commit_ms: { median: 2.1, p99: 9.8 },
    disk: { used: 41e9, free: 380e9, purged: 12e6, files_missing: 25e6, full_in_ms: 210 * DAY },
    survival: [
      fine('admins', 'The network has 2 admins.'),
      fine('nodes', 'The node Boathouse was last in sync a moment ago.'),
      fine('backup', 'The last backup was made 3 hours ago.'),
      fine('copy', 'The last backup on another disk was made 3 hours ago.'),
      fine('root_key', 'The root key was saved 40 days ago.'),
      fine('version', 'Version 1.0.0 was released 2 months ago.'),
    ],
    join: [`/ip4/192.0.2.1/tcp/4001/p2p/${SELF}`, `/ip6/2001:db8::1/tcp/4001/p2p/${SELF}`],
    check: null,
  };
}

/** The node has no problem itself, but one of its peers is gone. */
export function oneOffline(now: number): NodeState {
  const state = well(now);
  const gone = peer(PEERS[2], now, { state: 'silent', lost: now - 9 * MINUTE, round_trip_ms: null });
  return { ...state, peer_count: 2, peers: [gone, ...state.peers.slice(0, 2)] };
}

/** Ada has flooded a group. */
export function frozen(now: number): NodeState {
  const problem = {
    code: 'group_frozen',
    level: 'warning',
    since: now - MINUTE,
    title: 'A group cannot be changed any more',
    reason: `Group ${'c7'.repeat(32)} has more ops than fit in memory, and ${ada.address} wrote most of them.`,
    remedy: 'If the group was flooded, remove whoever did it, and ask an admin of the group to undo it.',
    help: '/docs/run/troubleshooting',
  } as const;
  return { ...well(now), state: 'attention', problems: [problem] };
}

/** The node has no problem, but its root key was never saved. */
export function unprepared(now: number): NodeState {
  const state = well(now);
  const step = 'Run `parley save-keys`, and print the text.';
  const unsaved = {
    ...fine('root_key', 'The root key, which controls this network, has no safe copy.'),
    risk: 'warning',
    step,
  } as const;
  const survival = state.survival.map(fact => (fact.code === 'root_key' ? unsaved : fact));
  return { ...state, state: 'attention', survival };
}

/** A node that has just started for the first time. */
export function alone(now: number): NodeState {
  return {
    ...well(now),
    records_received: 0,
    peer_count: 0,
    peers: [],
    bootstrap: [],
    messages: { total: 0, per_minute: null },
    commit_ms: null,
    disk: { used: 2e5, free: 380e9, purged: 0, files_missing: 0, full_in_ms: null },
    survival: [{ ...fine('backup', 'There is no backup.'), risk: 'note', step: 'Run `parley backup`.' }],
    join: [`/ip4/127.0.0.1/tcp/4001/p2p/${SELF}`],
  };
}

/** Twenty peers on two hosts, one of which has a very long name. */
export function crowded(now: number): NodeState {
  const hosts = [`/dns4/${'w'.repeat(63)}.example.org/tcp/4001`, '/ip6/2001:db8::1/tcp/4001'];
  const peers = [...'abcdefghijkmnopqrstu'].map((letter, index) =>
    peer(PEERS[0].slice(0, -2) + letter + letter, now, { address: hosts[index % 2]! }),
  );
  return { ...well(now), peer_count: peers.length, peers, bootstrap: [] };
}

/** One peer lags behind with a wrong clock, another one is gone, and the node has a warning. */
export function troubled(now: number): NodeState {
  const state = well(now);
  return {
    ...state,
    state: 'attention',
    problems: [
      {
        code: 'no_peers',
        level: 'warning',
        since: now - 20 * MINUTE,
        title: 'This node is isolated from its peers',
        reason: 'No bootstrap peer answers.',
        remedy: 'Check that the other nodes run, their addresses, and the network and firewall on both sides.',
        help: '/docs/run/network',
      },
    ],
    peers: [
      peer(PEERS[0], now, {
        state: 'silent',
        lost: now - 9 * MINUTE,
        round_trip_ms: null,
        last_comparison: 'timed out',
      }),
      peer(PEERS[1], now, { state: 'behind', to_send: 120, clock_ms: -4 * MINUTE, equal_ms_ago: 9 * MINUTE }),
      peer(PEERS[2], now, { state: 'ahead', to_fetch: 3_400 }),
    ],
    peer_count: 2,
    bootstrap: [
      {
        peer_id: PEERS[0],
        addresses: ['/dns4/node.example.org/tcp/4001'],
        connected: false,
        by: 'settings',
        error: 'refused',
      },
      { peer_id: PEERS[1], addresses: ['/ip4/192.0.2.9/tcp/4001'], connected: true, by: 'operator', error: null },
    ],
    blocked: [{ peer_id: '16Uiu2HAmThk9GkvY8L1QyD1pyzMUVdTGi9GTmyyA5cYNzbvD8yXr', by: 'operator' }],
    node: { ...state.node, log: { level: 'debug', until: now + 8 * MINUTE } },
    disk: { used: 41e9, free: 3.2e9, purged: 12e6, files_missing: 0, full_in_ms: null },
    check: { running: false, started: now - HOUR, tables: 40, read: 40, damaged: [] },
  };
}

const LARGEST: Authors['largest'] = [
  { address: '0xd6fa91c03be27a5518cc40e9b1f07d3a6e52fbef', bytes: 6.2e9 },
  { address: '0x5a017be4c2d98f3306ab71e5d04c9a28f1b3c7d2', bytes: 472e6 },
];

/** A node in memory. `calls` has what the page asked it to do. */
export function operatorOf(
  access: View['access'],
  calls: string[],
): Operator & { view: { value: View }; asked: number } {
  const view = signal<View>(access === 'operator' ? { access, state: well(Date.now()) } : { access });
  const called =
    (name: string) =>
    async (...values: unknown[]) =>
      void calls.push([name, ...values].join(' '));
  const removing = (name: string, list: 'bootstrap' | 'peers' | 'blocked') => async (id: string) => {
    calls.push(`${name} ${id}`);
    const state = view.value.state!;
    view.value = { ...view.value, state: { ...state, [list]: state[list].filter(one => one.peer_id !== id) } };
  };
  let blockedUsers = ['0x0448aa3c91e07b56d2f8c4137e60b9d5a2c81f34'];
  const blocking = (block: boolean) => async (address: string) => {
    calls.push(`${block ? 'blockUser' : 'unblockUser'} ${address}`);
    blockedUsers = block ? [...blockedUsers, address] : blockedUsers.filter(one => one !== address);
    view.value = { ...view.value, state: { ...view.value.state! } };
  };
  return {
    view,
    asked: 0,
    async refresh() {
      this.asked++;
    },
    enterCode: async code => {
      if (code !== 'k7qm 2xhd 94tb') throw new Refusal({ code: 'refused', reason: 'wrong_code', detail: 'wrong' });
      view.value = { access: 'operator', state: well(Date.now()) };
    },
    addBootstrap: async address => {
      if (!address.includes('/p2p/'))
        throw new Refusal({
          code: 'refused',
          reason: 'validation',
          detail: 'the address must end with /p2p/ and the peer id',
        });
      calls.push(`addBootstrap ${address}`);
    },
    removeBootstrap: removing('removeBootstrap', 'bootstrap'),
    block: removing('block', 'peers'),
    unblock: removing('unblock', 'blocked'),
    authors: async () => ({ largest: LARGEST, blocked: blockedUsers }),
    blockUser: blocking(true),
    unblockUser: blocking(false),
    checkStore: called('checkStore'),
    deletePurged: called('deletePurged'),
    log: called('log'),
    report: async () => 'Parley 0.1.0',
  };
}
