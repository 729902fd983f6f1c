import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Comparison, NodeState, Operator, Peer } from '../../operator';
import { useAction } from '../shared/action';
import { Sheet } from '../components/sheet';
import { ComparisonResult } from './comparison';
import { milliseconds, moment } from './figures';
import { shortId } from './node-name';
import { clockError, explain } from './peer-descriptions';
import { Refused } from './refused';
import { t } from './texts';

interface Props {
  controls: Operator;
  state: NodeState;
  peer: Peer;
  onClose: () => void;
}

/** The details of a peer: an explanation of its state, and the available actions. */
export function PeerDetails({ controls, state, peer, onClose }: Props): JSX.Element {
  const [found, setFound] = useState<Comparison | null>(null);
  const comparing = useAction();
  const blocking = useAction();
  const id = peer.peer_id;
  const clock = clockError(peer, state, 'clock.text');
  const block = async (): Promise<void> => {
    if (await blocking.run(() => controls.block(id))) onClose();
  };
  return (
    <Sheet title={`${t('node')} ${shortId(id)}`} onClose={onClose}>
      {clock && <p class="alarm">{clock}</p>}
      {explain(peer, state).map(sentence => (
        <p key={sentence}>{sentence}</p>
      ))}
      {peer.lost === null && (
        <button
          type="button"
          class="main"
          disabled={comparing.busy}
          onClick={() => void comparing.run(async () => setFound(await controls.compare(id)))}
        >
          {t(comparing.busy ? 'compare.busy' : 'compare')}
        </button>
      )}
      <Refused of={comparing.problem} />
      {found && <ComparisonResult found={found} />}
      <Facts peer={peer} />
      <p class="small quiet">{t('block.text')}</p>
      <button type="button" class="danger" disabled={blocking.busy} onClick={() => void block()}>
        {t('block')}
      </button>
      <Refused of={blocking.problem} />
    </Sheet>
  );
}

function Facts({ peer }: { peer: Peer }): JSX.Element {
  const { address, agent, direction, since, round_trip_ms: time } = peer;
  const facts = [
    [t('peer_id'), <code dir="ltr">{peer.peer_id}</code>],
    [t('address'), address && <code dir="ltr">{address}</code>],
    [t('software'), agent && <bdi>{agent}</bdi>],
    [
      t('connected'),
      direction && since !== null && peer.lost === null && t(`connected.${direction}`, { time: moment(since) }),
    ],
    [t('round_trip'), time !== null && milliseconds(time)],
  ] as const;
  return (
    <dl>
      {facts.map(
        ([name, value]) =>
          value && (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}
