/** The state of a peer, and the texts that describe it. */
import type { NodeState, Peer } from '../../../../operator';
import type { IconName } from '../../../components/icon';
import { t } from '../../../shared/operator-texts';
import { ago, duration, milliseconds, moment } from './figures';
import type { Tone } from './tone';

/** The clock skew from which a warning is shown. Nodes accept records dated up to ten seconds ahead. */
const CLOCK_MATTERS_MS = 5_000;

const isClockWrong = ({ clock_ms: error }: Peer): boolean => error !== null && Math.abs(error) >= CLOCK_MATTERS_MS;

/** Whether this node's clock differs from that of most peers. */
const isOwnClockWrong = ({ problems }: NodeState): boolean => problems.some(({ code }) => code === 'clock_differs');

/** How a peer's clock differs: in a few words, or as a text with advice. */
export function clockError(peer: Peer, state: NodeState, form: 'clock' | 'clock.text' = 'clock'): string | null {
  if (!isClockWrong(peer)) return null;
  const error = peer.clock_ms!;
  const direction = error > 0 ? 'fast' : 'slow';
  return t(`${form}.${isOwnClockWrong(state) ? 'own' : direction}`, { time: duration(Math.abs(error)) });
}

/** The sentinel time for a peer that was never connected, as far as the node remembers. */
const NEVER = 0;

/** All peers, including the bootstrap nodes that this node cannot reach. */
export function peersOf({ peers, bootstrap }: NodeState): readonly Peer[] {
  const missing = bootstrap.filter(
    ({ connected, peer_id: id }) => !connected && !peers.some(peer => peer.peer_id === id),
  );
  const absent = missing.map(({ peer_id, addresses }): Peer => {
    const nothing = {
      direction: null,
      agent: null,
      since: null,
      round_trip_ms: null,
      equal_ms_ago: null,
      clock_ms: null,
    };
    return {
      ...nothing,
      peer_id,
      address: addresses[0] ?? null,
      state: 'silent',
      to_fetch: 0,
      to_send: 0,
      lost: NEVER,
      last_comparison: '',
    };
  });
  return [...absent, ...peers];
}

const isBlocked = (peer: Peer, { blocked }: NodeState): boolean => blocked.some(one => one.peer_id === peer.peer_id);

const STATUSES = {
  same: { icon: 'check', tone: 'calm' },
  behind: { icon: 'refresh', tone: 'quiet' },
  ahead: { icon: 'refresh', tone: 'quiet' },
  new: { icon: 'clock', tone: 'quiet' },
  silent: { icon: 'alert', tone: 'warn' },
  offline: { icon: 'alert', tone: 'warn' },
  blocked: { icon: 'ban', tone: 'quiet' },
} as const;

export interface Status {
  readonly kind: keyof typeof STATUSES;
  readonly icon: IconName;
  readonly tone: Tone;
  readonly label: string;
}

export function statusOf(peer: Peer, state: NodeState): Status {
  const kind = isBlocked(peer, state) ? 'blocked' : peer.lost === null ? peer.state : 'offline';
  return { kind, ...STATUSES[kind], label: t(`status.${kind}`) };
}

const dialError = (peer: Peer, { bootstrap }: NodeState) => bootstrap.find(one => one.peer_id === peer.peer_id)?.error;

/** Whether the peer stopped responding before the connection ended; otherwise it closed the connection itself. */
const stoppedResponding = ({ last_comparison: last }: Peer): boolean => last.startsWith('failed:');

/** The second line of a peer's row. */
export function detailOf(peer: Peer, state: NodeState): string {
  const { lost, since, round_trip_ms: roundTrip } = peer;
  const parts: string[] = [];
  if (lost !== null) {
    const error = dialError(peer, state);
    parts.push(lost === NEVER ? t('detail.never') : t('detail.last_seen', { time: moment(lost) }));
    if (error) parts.push(t(`dial.${error}`));
    else if (lost !== NEVER && !isBlocked(peer, state))
      parts.push(t(stoppedResponding(peer) ? 'detail.timed_out' : 'detail.left'));
  } else if (peer.state === 'behind') {
    parts.push(t('detail.behind', { count: peer.to_send }));
  } else if (peer.state === 'ahead') {
    parts.push(peer.to_fetch === 0 ? t('detail.unstored') : t('detail.ahead', { count: peer.to_fetch }));
  } else if (since !== null) {
    parts.push(t('detail.connected', { time: moment(since) }));
  }
  if (lost === null && roundTrip !== null) parts.push(milliseconds(roundTrip));
  return parts.join(' · ');
}

/** Explains the peer's state, and what to do about it. */
export function explain(peer: Peer, state: NodeState): string[] {
  switch (statusOf(peer, state).kind) {
    case 'same':
      return [t('explain.same', { ago: ago(peer.equal_ms_ago ?? 0) })];
    case 'behind':
      return [t('explain.behind', { count: peer.to_send }), ...(isClockWrong(peer) ? [] : [t('explain.behind.stuck')])];
    case 'ahead':
      if (peer.to_fetch === 0) return [t('explain.unstored')];
      return [t('explain.ahead', { count: peer.to_fetch }), t('explain.ahead.stuck')];
    case 'new':
      return [t('explain.new')];
    case 'silent':
      return [t('explain.silent')];
    case 'blocked':
      return [t('explain.blocked')];
    case 'offline': {
      const error = dialError(peer, state);
      const end = t(stoppedResponding(peer) ? 'explain.timed_out' : 'explain.left', { time: moment(peer.lost!) });
      return [peer.lost === NEVER ? t('explain.never') : end, ...(error ? [t(`dial.${error}.text`)] : [])];
    }
  }
}
