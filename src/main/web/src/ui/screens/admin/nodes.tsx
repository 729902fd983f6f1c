import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address } from '../../../model';
import type { NetworkNode } from '../../../network';
import type { NodeState, Operator } from '../../../operator';
import { Button } from '../../components/button';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { currentTime } from '../../shared/environment';
import { t } from '../../shared/operator-texts';
import { columns } from '../../shared/viewport';
import { AddNode } from './add-node';
import { bringsStrangers, FlagOfNode, hostOfNode, isSuspect, nameOfNode, statusOfNode } from './node-facts';
import { NodeSheet } from './node-sheet';
import { BoardCard } from './server/board';
import { ago, bytes } from './server/figures';
import { StatusLabel } from './server/peer-details';

interface Props {
  controls: Operator;
  nodes: readonly NetworkNode[];
}

/** Lists the roster's nodes. Those that deliver data of strangers come first. */
export function NetworkNodes({ controls, nodes }: Props): JSX.Element {
  const [chosen, setChosen] = useState<Address>();
  const { state } = controls.view.value;
  const weight = (node: NetworkNode): number => (bringsStrangers(node) ? node.broughtOfStrangers : Number(node.isThis));
  const node = nodes.find(({ address }) => address === chosen);
  const add = (
    <Button look="soft" compact icon="add" onClick={() => present(close => <AddNode onClose={close} />)}>
      {t('add.title')}
    </Button>
  );
  return (
    <>
      <BoardCard title={t('nodes.title')} action={add}>
        {[...nodes]
          .sort((a, b) => weight(b) - weight(a))
          .map(one => (
            <NodeRow key={one.address} node={one} state={state} onClick={() => setChosen(one.address)} />
          ))}
      </BoardCard>
      {node && <NodeSheet controls={controls} node={node} onClose={() => setChosen(undefined)} />}
    </>
  );
}

function detailOf(node: NetworkNode): string {
  if (node.isThis) return t('nodes.self');
  if (bringsStrangers(node))
    return t(isSuspect(node) ? 'node.strangers' : 'node.relayed', { size: bytes(node.broughtOfStrangers) });
  if (node.connected)
    return [hostOfNode(node), t('node.brought', { size: bytes(node.brought) })].filter(Boolean).join(' · ');
  return node.lastSeen ? t('detail.last_seen', { time: ago(currentTime() - node.lastSeen) }) : t('node.notConnected');
}

function NodeRow({ node, state, onClick }: { node: NetworkNode; state?: NodeState; onClick: () => void }): JSX.Element {
  const status = <StatusLabel status={statusOfNode(node, state)} />;
  // A phone has no room for the status beside the text.
  const isNarrow = columns.value === 1;
  const detail = (
    <>
      {isNarrow && status} <span class={isSuspect(node) ? 'alarm' : undefined}>{detailOf(node)}</span>
    </>
  );
  return (
    <Row
      picture={<FlagOfNode node={node} />}
      label={<bdi class="name">{nameOfNode(node)}</bdi>}
      detail={detail}
      arrow
      onClick={onClick}
    >
      {!isNarrow && status}
    </Row>
  );
}
