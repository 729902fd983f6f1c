import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Operator } from '../../operator';
import { useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { CopyButton } from '../shared/copy-button';
import { Refused } from './refused';
import { t } from './texts';

/** The page for users who are not operators: how to become one, or whom to ask. */
export function NonOperatorPage({ controls, claimable }: { controls: Operator; claimable: boolean }): JSX.Element {
  return (
    <div class="stranger-here">
      {claimable ? <EnterCode controls={controls} /> : <AskOperator />}
      <p class="small quiet">{t('stranger.why')}</p>
      <p class="small">
        <a href="docs/run/operator">{t('stranger.help')}</a>
      </p>
    </div>
  );
}

function EnterCode({ controls }: { controls: Operator }): JSX.Element {
  const id = useId();
  const [code, setCode] = useState('');
  const { busy, problem, run } = useAction();
  return (
    <form
      onSubmit={event => {
        event.preventDefault();
        void run(() => controls.enterCode(code));
      }}
    >
      <h1>{t('claim.title')}</h1>
      <p>{t('claim.text')}</p>
      <label for={id}>{t('claim.code')}</label>
      <input
        id={id}
        class="secret"
        required
        autofocus
        autocomplete="off"
        autocapitalize="characters"
        spellcheck={false}
        placeholder="XXXX-XXXX-XXXX"
        value={code}
        onInput={event => setCode(event.currentTarget.value)}
      />
      {useParley().connection.value.origin === 'exposed' && <p class="notice">{t('claim.exposed')}</p>}
      <button class="main" disabled={busy}>
        {t('claim.go')}
      </button>
      <Refused of={problem} />
      <p class="small quiet">{t('claim.lost')}</p>
    </form>
  );
}

function AskOperator(): JSX.Element {
  const { address } = useParley().me.value!;
  return (
    <>
      <h1>{t('stranger.title')}</h1>
      <p>{t('stranger.text')}</p>
      <p>
        <code dir="ltr">operators = ["{address}"]</code>
      </p>
      <CopyButton text={`operators = ["${address}"]`} />
    </>
  );
}
