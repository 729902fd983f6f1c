import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Bootstrap as Way, NodeState, Operator } from '../../operator';
import { useAction } from '../shared/action';
import { Collapsible } from './collapsible';
import { NodeFlag, ShortId } from './node-name';
import { Refused } from './refused';
import { t } from './texts';

interface Props {
  controls: Operator;
  state: NodeState;
}

/** The bootstrap nodes, through which this node joins the network. */
export function Bootstrap({ controls, state: { bootstrap } }: Props): JSX.Element {
  return (
    <Collapsible title={t('bootstrap')}>
      <p>{t('bootstrap.text')}</p>
      {bootstrap.length > 0 && (
        <ul class="members">
          {bootstrap.map(way => (
            <Row key={way.peer_id} controls={controls} way={way} />
          ))}
        </ul>
      )}
      <Add controls={controls} />
    </Collapsible>
  );
}

function Row({ controls, way }: { controls: Operator; way: Way }): JSX.Element {
  const { busy, problem, run } = useAction();
  const { peer_id: id, connected, error } = way;
  return (
    <li>
      <div class="inline">
        <NodeFlag peer={id} />
        <span>
          <ShortId peer={id} />{' '}
          <span class={`small ${connected ? 'calm' : 'quiet'}`}>
            {t(connected ? 'bootstrap.connected' : 'bootstrap.dialling')}
          </span>
        </span>
        {way.by === 'settings' ? (
          <span class="small quiet">{t('by.settings')}</span>
        ) : (
          <button type="button" disabled={busy} onClick={() => void run(() => controls.removeBootstrap(id))}>
            {t('remove')}
          </button>
        )}
      </div>
      {!connected && error && <p class="small alarm">{t(`error.${error}`)}</p>}
      <Refused of={problem} />
    </li>
  );
}

function Add({ controls }: { controls: Operator }): JSX.Element {
  const id = useId();
  const [address, setAddress] = useState('');
  const { busy, problem, run } = useAction();
  const add = async (): Promise<void> => {
    if (await run(() => controls.addBootstrap(address.trim()))) setAddress('');
  };
  return (
    <form
      onSubmit={event => {
        event.preventDefault();
        void add();
      }}
    >
      <label for={id}>{t('bootstrap.address')}</label>
      <div class="inline">
        <input
          id={id}
          required
          autocomplete="off"
          spellcheck={false}
          placeholder="/ip4/…/tcp/4001/p2p/16Uiu2HAm…"
          value={address}
          onInput={event => setAddress(event.currentTarget.value)}
        />
        <button disabled={busy}>{t('bootstrap.add')}</button>
      </div>
      <Refused of={problem} />
    </form>
  );
}
