import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { useClickGuard } from '../shared/click-guard';
import { download } from '../shared/download';
import { t } from '../shared/texts';

const FILE = 'parley-key.json';

/** Saves the keys as a file, encrypted with a passphrase that the page proposes. */
export function SaveCopy({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const clickable = useClickGuard();
  const [passphrase, setPassphrase] = useState('');
  const [saved, setSaved] = useState(false);
  const { busy, problem, run } = useAction();
  useEffect(() => void run(async () => setPassphrase(await parley.account.proposePassphrase())), []);
  const save = async (): Promise<void> => {
    if (await run(async () => download(await parley.account.saveCopy(passphrase), FILE))) setSaved(true);
  };
  return (
    <Sheet title={t('copy.keep')} onClose={onClose}>
      {saved ? (
        <>
          <p>{t('copy.saved')}</p>
          <p class="secret">{passphrase}</p>
          <button type="button" class="main" onClick={onClose}>
            {t('copy.written')}
          </button>
        </>
      ) : (
        <form
          onSubmit={event => {
            event.preventDefault();
            void save();
          }}
        >
          <p>{t('copy.text')}</p>
          <label>
            {t('passphrase')}
            <textarea
              class="secret"
              required
              rows={2}
              spellcheck={false}
              autocomplete="off"
              translate={false}
              value={passphrase}
              onInput={event => setPassphrase(event.currentTarget.value)}
            />
          </label>
          <button class="main" disabled={busy || !clickable}>
            {t('copy.save')}
          </button>
          <ErrorMessage of={problem} />
        </form>
      )}
    </Sheet>
  );
}
