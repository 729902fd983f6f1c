import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Me } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { AddDevice } from './add-device';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { useClickGuard } from '../shared/click-guard';
import { SaveCopy } from './save-copy';
import { t } from '../shared/texts';
import { Words } from './show-words';

type Open = 'copy' | 'words' | 'device' | 'lock' | 'remove' | null;

/** Where the user's keys are: in this browser, in copies, on other devices. */
export function Keys({ me }: { me: Me }): JSX.Element {
  const parley = useParley();
  const [open, setOpen] = useState<Open>(null);
  const close = (): void => setOpen(null);
  const exposed = parley.connection.value.origin === 'exposed';
  return (
    <section>
      <h2>{t('keys.mine')}</h2>
      <p>{t(me.key === 'wallet' ? 'keys.wallet' : me.locked ? 'keys.locked' : 'keys.open')}</p>
      {exposed && <p class="notice">{t('welcome.exposed')}</p>}
      <div class="pair">
        <button type="button" onClick={() => setOpen('copy')}>
          {t('copy.keep')}
        </button>
        <button type="button" onClick={() => setOpen('words')}>
          {t('words.show')}
        </button>
        <button type="button" onClick={() => setOpen('device')}>
          {t('device.add')}
        </button>
        <button type="button" onClick={() => setOpen('lock')}>
          {t(me.locked ? 'lock.change' : 'lock')}
        </button>
        <button type="button" class="danger" onClick={() => setOpen('remove')}>
          {t('forget')}
        </button>
      </div>
      {open === 'copy' && <SaveCopy onClose={close} />}
      {open === 'words' && <Words onClose={close} />}
      {open === 'device' && <AddDevice onClose={close} />}
      {open === 'lock' && <Lock locked={me.locked} onClose={close} />}
      {open === 'remove' && <Forget onClose={close} onCopy={() => setOpen('copy')} />}
    </section>
  );
}

function Lock({ locked, onClose }: { locked: boolean; onClose: () => void }): JSX.Element {
  const parley = useParley();
  const [passphrase, setPassphrase] = useState('');
  const { busy, problem, run } = useAction();
  const lock = async (next: string): Promise<void> => {
    if (await run(() => parley.account.lock(next))) onClose();
  };
  return (
    <Sheet title={t('lock')} onClose={onClose}>
      <form
        onSubmit={event => {
          event.preventDefault();
          void lock(passphrase);
        }}
      >
        <p>{t('lock.text')}</p>
        <label>
          {t('passphrase')}
          <input
            type="password"
            required
            autocomplete="new-password"
            value={passphrase}
            onInput={event => setPassphrase(event.currentTarget.value)}
          />
        </label>
        <div class="pair">
          <button class="main" disabled={busy}>
            {t('lock')}
          </button>
          {locked && (
            <button type="button" disabled={busy} onClick={() => void lock('')}>
              {t('lock.end')}
            </button>
          )}
        </div>
        <ErrorMessage of={problem} />
      </form>
    </Sheet>
  );
}

/** Removes everything from this browser, after the offer of a copy. */
function Forget({ onClose, onCopy }: { onClose: () => void; onCopy: () => void }): JSX.Element {
  const parley = useParley();
  const clickable = useClickGuard();
  const { busy, problem, run } = useAction();
  return (
    <Sheet title={t('forget')} onClose={onClose}>
      <p>{t('forget.text')}</p>
      <div class="pair">
        <button type="button" class="main" onClick={onCopy}>
          {t('copy.keep')}
        </button>
        <button
          type="button"
          class="danger"
          disabled={busy || !clickable}
          onClick={() => void run(() => parley.account.remove())}
        >
          {t('forget.now')}
        </button>
      </div>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
