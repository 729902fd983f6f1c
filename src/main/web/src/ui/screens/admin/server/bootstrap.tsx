import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Bootstrap, Operator } from '../../../../operator';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Confirm } from '../../../components/confirm';
import { Field } from '../../../components/field';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { showToast } from '../../../components/toast';
import { chatText, t } from '../../../shared/operator-texts';
import { type NodeSheetProps, useFocusInSheet } from './board';
import { NodeFlag, nodeNames } from './node-name';
import { describeRefusal } from './refusal';

/** The bootstrap nodes, through which this node joins the network. */
export function BootstrapNodes({ controls, state, onClose }: NodeSheetProps): JSX.Element {
  const [adding, setAdding] = useState(false);
  const [removing, setRemoving] = useState<string | null>(null);
  useFocusInSheet();
  const nameOf = nodeNames(state);
  const remove = async (id: string): Promise<void> => {
    await controls.removeBootstrap(id);
    showToast(t('bootstrap.removed'));
  };
  return (
    <>
      <Sheet title={t('bootstrap.title')} text={t('bootstrap.text')} onClose={onClose}>
        {state.bootstrap.length > 0 && (
          <Card>
            {state.bootstrap.map(node => (
              <BootstrapRow
                key={node.peer_id}
                node={node}
                name={nameOf(node.peer_id)}
                onRemove={() => setRemoving(node.peer_id)}
              />
            ))}
          </Card>
        )}
        <Button look="soft" icon="add" onClick={() => setAdding(true)}>
          {t('add.title')}
        </Button>
      </Sheet>
      {adding && <AddNode controls={controls} onClose={() => setAdding(false)} />}
      {removing && (
        <Confirm
          title={chatText('remove.title', { name: nameOf(removing) })}
          text={t('bootstrap.remove.text')}
          action={chatText('member.remove')}
          danger
          onConfirm={() => remove(removing)}
          describeError={describeRefusal}
          onClose={() => setRemoving(null)}
        />
      )}
    </>
  );
}

function BootstrapRow({ node, name, onRemove }: { node: Bootstrap; name: string; onRemove: () => void }): JSX.Element {
  const { peer_id: id, connected, error, by } = node;
  const connection = connected ? chatText('advanced.live') : error ? t(`dial.${error}.text`) : t('status.offline');
  const detail = (
    <>
      <span class={connected ? 'calm' : 'warn'}>{connection}</span>
      {by === 'settings' && <small>{t('tools.in_settings')}</small>}
    </>
  );
  return (
    <Row picture={<NodeFlag peer={id} />} label={<bdi class="name">{name}</bdi>} detail={detail}>
      {by === 'operator' && (
        <Button compact onClick={onRemove}>
          {chatText('member.remove')}
        </Button>
      )}
    </Row>
  );
}

/** Asks for the address of another node, and makes it a bootstrap node. */
export function AddNode({ controls, onClose }: { controls: Operator; onClose: () => void }): JSX.Element {
  const [address, setAddress] = useState('');
  const { problem, run } = useAction();
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (!(await run(() => controls.addBootstrap(address.trim())))) return;
    onClose();
    showToast(t('add.done'));
  };
  return (
    <Sheet title={t('add.title')} text={t('add.text')} onClose={onClose}>
      <form class="stack" onSubmit={event => void submit(event)}>
        <Field label={t('add.address')} verbatim required autofocus value={address} onInput={setAddress} />
        <small>
          {t('add.example')} <code dir="ltr">https://node.example.org</code>
        </small>
        <ErrorMessage of={problem} describe={describeRefusal} />
        <Button type="submit" look="main">
          {chatText('details.add')}
        </Button>
      </form>
    </Sheet>
  );
}
