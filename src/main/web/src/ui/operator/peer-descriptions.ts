/** The texts that describe a peer. */
import type { DialError, NodeState, Peer } from '../../operator';
import { ago, duration, moment } from './figures';
import { type Key, t } from './texts';

/** One word for each state. */
export const WORDS: Record<Peer['state'], Key> = {
  same: 'same',
  behind: 'behind',
  ahead: 'ahead',
  silent: 'silent.word',
  new: 'new',
};

/** Nodes accept records dated up to ten seconds in the future, so smaller differences do no harm. */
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

/** Never connected, as far as the node remembers. */
const NEVER = 0;

/** All peers, including the bootstrap nodes that this node cannot reach. */
export function nodesOf({ peers, bootstrap }: NodeState): readonly Peer[] {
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

/** The text "connected since" or "connected until", with the time. */
export function connected({ lost, since }: Peer): string {
  if (lost === NEVER) return '';
  return lost === null
    ? t('connected.since', { time: moment(since ?? 0) })
    : t('connected.until', { time: moment(lost) });
}

const lastError = (peer: Peer, { bootstrap }: NodeState) => bootstrap.find(one => one.peer_id === peer.peer_id)?.error;

/** Whether the peer stopped answering before the connection ended; otherwise it closed the connection itself. */
const stoppedAnswering = ({ last_comparison: last }: Peer): boolean => last.startsWith('failed:');

function absence(peer: Peer, error: DialError | null | undefined): string {
  if (error) return t(`unreached.${error}`);
  if (peer.lost === NEVER) return t('bootstrap.dialling');
  return t(stoppedAnswering(peer) ? 'lost.silent' : 'lost.left');
}

/** The short text next to the state: how many records are missing, or why the peer is silent. */
export function summary(peer: Peer, state: NodeState): string {
  switch (peer.state) {
    case 'behind':
      return t('behind.short', { count: peer.to_send });
    case 'ahead':
      return peer.to_fetch === 0 ? t('unstored.short') : t('ahead.short', { count: peer.to_fetch });
    case 'silent':
      return peer.lost === null ? t('silent.short') : absence(peer, lastError(peer, state));
    default:
      return '';
  }
}

/** Explains the peer's state, and what to do about it. */
export function explain(peer: Peer, state: NodeState): string[] {
  switch (peer.state) {
    case 'same':
      return [t('same.text', { ago: ago(peer.equal_ms_ago ?? 0) })];
    case 'behind':
      return [t('behind.text', { count: peer.to_send }), ...(isClockWrong(peer) ? [] : [t('behind.long')])];
    case 'ahead':
      return peer.to_fetch === 0 ? [t('unstored.text')] : [t('ahead.text', { count: peer.to_fetch }), t('ahead.long')];
    case 'new':
      return [t('new.text')];
    case 'silent': {
      if (peer.lost === null) return [t('silent.text')];
      const error = lastError(peer, state);
      const time = moment(peer.lost);
      const end = stoppedAnswering(peer) ? t('lost.text.silent', { time }) : t('lost.text', { time });
      return [peer.lost === NEVER ? t('never.text') : end, ...(error ? [t(`error.${error}`)] : []), t('lost.again')];
    }
  }
}
