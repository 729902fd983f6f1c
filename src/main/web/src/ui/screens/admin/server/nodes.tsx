import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { NodeState, Peer } from '../../../../operator';
import { Button } from '../../../components/button';
import { Row } from '../../../components/row';
import { chatText, t } from '../../../shared/operator-texts';
import { columns } from '../../../shared/viewport';
import { BoardCard, type NodeProps } from './board';
import { AddNode } from './bootstrap';
import { moment } from './figures';
import { NodeFlag, nodeNames } from './node-name';
import { OwnDetails, PeerDetails, StatusLabel } from './peer-details';
import { clockError, detailOf, peersOf, statusOf } from './peer-state';

/** The number of peers shown at first. */
const FIRST = 12;

export function Nodes({ controls, state }: NodeProps): JSX.Element {
  const [chosen, setChosen] = useState<string | null>(null);
  const [adding, setAdding] = useState(false);
  const [all, setAll] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  const { peer_id: self, version, started } = state.node;
  const peers = peersOf(state);
  const nameOf = nodeNames(state);
  const peer = peers.find(one => one.peer_id === chosen);
  const close = (): void => setChosen(null);

  // A peer can leave the list while its details are open. Then the focus has no row to return to.
  const hadPeer = useRef(false);
  useEffect(() => {
    if (hadPeer.current && !peer) {
      close();
      if (!list.current!.contains(document.activeElement)) list.current!.querySelector('button')!.focus();
    }
    hadPeer.current = peer !== undefined;
  }, [peer === undefined]);

  const add = (
    <Button look="soft" compact icon="add" onClick={() => setAdding(true)}>
      {t('add.title')}
    </Button>
  );
  return (
    <>
      <BoardCard title={t('nodes.title')} action={add}>
        <div ref={list}>
          <Row
            picture={<NodeFlag peer={self} />}
            label={<span class="name">{t('nodes.self')}</span>}
            detail={t('nodes.self.detail', { version, time: moment(started) })}
            arrow
            onClick={() => setChosen(self)}
          />
          {(all ? peers : peers.slice(0, FIRST)).map(one => (
            <PeerRow
              key={one.peer_id}
              peer={one}
              name={nameOf(one.peer_id)}
              state={state}
              onClick={() => setChosen(one.peer_id)}
            />
          ))}
          {peers.length > FIRST && (
            <Row
              label={<span class="link">{all ? t('nodes.fewer') : chatText('member.more')}</span>}
              onClick={() => setAll(!all)}
            />
          )}
        </div>
      </BoardCard>
      {adding && <AddNode controls={controls} onClose={() => setAdding(false)} />}
      {chosen === self && <OwnDetails state={state} onClose={close} />}
      {peer && <PeerDetails controls={controls} state={state} peer={peer} onClose={close} />}
    </>
  );
}

interface RowProps {
  peer: Peer;
  name: string;
  state: NodeState;
  onClick: () => void;
}

function PeerRow({ peer, name, state, onClick }: RowProps): JSX.Element {
  const clock = clockError(peer, state);
  const status = <StatusLabel status={statusOf(peer, state)} />;
  // A phone has no room for the status beside the text.
  const isNarrow = columns.value === 1;
  const detail = (
    <>
      {isNarrow && status} {detailOf(peer, state)} {clock && <span class="clock-error alarm">{clock}</span>}
    </>
  );
  return (
    <Row
      picture={<NodeFlag peer={peer.peer_id} />}
      label={<bdi class="name">{name}</bdi>}
      detail={detail}
      arrow
      onClick={onClick}
    >
      {!isNarrow && status}
    </Row>
  );
}
