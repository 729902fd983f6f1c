import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { NetworkNode } from '../../../network';
import type { Operator } from '../../../operator';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { Strip } from '../../components/strip';
import { t } from '../../shared/operator-texts';
import { bringsStrangers, FlagOfNode, isSuspect, nameOfNode, peerOf, statusOfNode } from './node-facts';
import { askToRemoveNode } from './remove';
import { CopyRow } from './server/board';
import { bytes } from './server/figures';
import { OwnDetails, PeerDetails, StatusLabel } from './server/peer-details';

interface Props {
  controls: Operator;
  node: NetworkNode;
  onClose: () => void;
}

/** The sheet for a roster node: how much data it has delivered, and a button to remove it. */
export function NodeSheet({ controls, node, onClose }: Props): JSX.Element {
  const [showsMore, setShowsMore] = useState(false);
  const { state } = controls.view.value;
  const peer = peerOf(node, state);
  const { isThis, url, peerId } = node;
  const closeMore = (): void => setShowsMore(false);
  return (
    <>
      <Sheet
        title={nameOfNode(node)}
        picture={<FlagOfNode node={node} size={56} />}
        text={<StatusLabel status={statusOfNode(node, state)} />}
        onClose={onClose}
      >
        {bringsStrangers(node) && <Strip>{t(isSuspect(node) ? 'node.suspect.text' : 'node.relayed.text')}</Strip>}
        {!isThis && (
          <Card>
            <Row label={t('node.brought.all')}>{bytes(node.brought)}</Row>
            <Row label={t('node.brought.strangers')}>{bytes(node.broughtOfStrangers)}</Row>
          </Card>
        )}
        <Card>
          {url && <CopyRow label={t('node.url')} text={url} />}
          {peerId ? (
            <CopyRow label={t('fact.peer_id')} text={peerId} />
          ) : (
            <CopyRow label={t('fact.address')} text={node.address} />
          )}
          {state && (peer || isThis) && (
            <Row label={t(isThis ? 'node.more.own' : 'node.more')} arrow onClick={() => setShowsMore(true)} />
          )}
        </Card>
        {isThis ? (
          <small class="centered">{t('node.own')}</small>
        ) : (
          <Card>
            <Row icon="trash" danger label={t('people.remove')} onClick={() => askToRemoveNode(node)} />
          </Card>
        )}
      </Sheet>
      {showsMore && state && isThis && <OwnDetails state={state} onClose={closeMore} />}
      {showsMore && state && peer && <PeerDetails controls={controls} state={state} peer={peer} onClose={closeMore} />}
    </>
  );
}
