import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { NodeState, Peer } from '../../../../operator';
import { Confirm } from '../../../components/confirm';
import { Icon } from '../../../components/icon';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { Strip } from '../../../components/strip';
import { showToast } from '../../../components/toast';
import { chatText, t } from '../../../shared/operator-texts';
import { exact } from '../../../shared/time';
import { CopyRow, type NodeSheetProps } from './board';
import { milliseconds, moment } from './figures';
import { NodeFlag, nodeNames } from './node-name';
import { clockError, explain, type Status, statusOf } from './peer-state';
import { describeRefusal } from './refusal';

export function StatusLabel({ status: { icon, tone, label } }: { status: Omit<Status, 'kind'> }): JSX.Element {
  return (
    <span class={`peer-status ${tone}`}>
      <Icon name={icon} inline /> {label}
    </span>
  );
}

/** The details of a peer: an explanation of its state, and the available actions. */
export function PeerDetails({ controls, state, peer, onClose }: NodeSheetProps & { peer: Peer }): JSX.Element {
  const [blocking, setBlocking] = useState(false);
  const id = peer.peer_id;
  const name = nodeNames(state)(id);
  const status = statusOf(peer, state);
  const clock = clockError(peer, state, 'clock.text');
  const block = async (): Promise<void> => {
    await controls.block(id);
    onClose();
    showToast(t('block.done'));
  };
  return (
    <>
      <Sheet
        title={name}
        picture={<NodeFlag peer={id} size={56} />}
        text={<StatusLabel status={status} />}
        onClose={onClose}
      >
        <p>{explain(peer, state).join(' ')}</p>
        {clock && <Strip icon="clock">{clock}</Strip>}
        <Facts peer={peer} />
        {status.kind !== 'blocked' && (
          <Card>
            <Row icon="ban" danger label={t('block.open')} onClick={() => setBlocking(true)} />
          </Card>
        )}
      </Sheet>
      {blocking && (
        <Confirm
          title={chatText('details.block.title', { name })}
          text={t('block.text')}
          action={chatText('details.block.action')}
          danger
          onConfirm={block}
          describeError={describeRefusal}
          onClose={() => setBlocking(false)}
        />
      )}
    </>
  );
}

function Facts({ peer }: { peer: Peer }): JSX.Element {
  const { address, agent, direction, since, round_trip_ms: roundTrip } = peer;
  return (
    <Card>
      <CopyRow label={t('fact.peer_id')} text={peer.peer_id} />
      {address && <CopyRow label={t('fact.address')} text={address} />}
      {agent && <Fact name={t('fact.software')} value={agent} />}
      {direction && since !== null && peer.lost === null && (
        <Fact name={t('fact.connection')} value={t(`fact.connection.${direction}`, { time: moment(since) })} />
      )}
      {roundTrip !== null && <Fact name={t('fact.round_trip')} value={milliseconds(roundTrip)} />}
    </Card>
  );
}

function Fact({ name, value }: { name: string; value: string }): JSX.Element {
  return <Row label={name} detail={<bdi>{value}</bdi>} />;
}

/** The details of the node that serves the web client. */
export function OwnDetails({ state: { node }, onClose }: { state: NodeState; onClose: () => void }): JSX.Element {
  return (
    <Sheet title={t('nodes.self')} picture={<NodeFlag peer={node.peer_id} size={56} />} onClose={onClose}>
      <Card>
        <CopyRow label={t('fact.peer_id')} text={node.peer_id} />
        <Fact name={t('survival.version')} value={node.version} />
        <Fact name={t('fact.started')} value={exact(node.started)} />
      </Card>
    </Sheet>
  );
}
