import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { useClickGuard } from '../shared/click-guard';
import { t } from '../shared/texts';
import { WordField } from '../shared/word-field';

/**
 * Shown when this device's encryption key is not the user's current one: import the current key from its words, or
 * reset the key.
 */
export function RenewKeys({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const clickable = useClickGuard();
  const [words, setWords] = useState('');
  const { busy, problem, run } = useAction();
  const finish = async (work: () => Promise<void>): Promise<void> => {
    if (await run(work)) onClose();
  };
  return (
    <Sheet title={t('renew')} onClose={onClose}>
      <form
        onSubmit={event => {
          event.preventDefault();
          void finish(() => parley.account.useWords(words));
        }}
      >
        <p>{t('renew.text')}</p>
        <WordField label={t('words.encryption')} value={words} onChange={setWords} />
        <button class="main" disabled={busy}>
          {t('renew.use')}
        </button>
      </form>
      <p>{t('renew.lost')}</p>
      <button
        type="button"
        class="danger"
        disabled={busy || !clickable}
        onClick={() => void finish(() => parley.account.resetEncryptionKey())}
      >
        {t('renew.anew')}
      </button>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
