import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';

/** Asks for the passphrase that decrypts the keys and messages on this device. */
export function Unlock(): JSX.Element {
  const parley = useParley();
  const id = useId();
  const [passphrase, setPassphrase] = useState('');
  const { busy, problem, run } = useAction();
  return (
    <main class="splash">
      <div class="panel">
        <p class="wordmark">Parley</p>
        <form
          onSubmit={event => {
            event.preventDefault();
            void run(() => parley.account.unlock(passphrase));
          }}
        >
          <h1>{t('unlock.title')}</h1>
          <p>{t('unlock.text')}</p>
          <label for={id}>{t('passphrase')}</label>
          <input
            id={id}
            type="password"
            required
            autofocus
            autocomplete="current-password"
            value={passphrase}
            onInput={event => setPassphrase(event.currentTarget.value)}
          />
          <button class="main" disabled={busy}>
            {t('unlock.go')}
          </button>
          <ErrorMessage of={problem} />
        </form>
      </div>
    </main>
  );
}
