import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { usePolled } from '../../shared/use-polled';

const POLL_MS = 2_000;

/** How many peers a local node is connected to. `PeerCount` keeps it current. */
export const peerCount = signal(0);

/** The line above the chats of a local node, which shows that replication is on. */
export function PeerCount(): JSX.Element | null {
  const parley = useParley();
  const { value, problem } = usePolled(() => parley.countPeers(), [], POLL_MS);
  const count = (!problem && value) || 0;
  useEffect(() => void (peerCount.value = count), [count]);
  // The node itself is unreachable, which the banner below says.
  if (problem) return null;
  return (
    <small class={count > 0 ? 'peer-count calm' : 'peer-count'} role="status">
      {count > 0 ? t('local.peers', { count }) : t('local.noPeers')}
    </small>
  );
}
