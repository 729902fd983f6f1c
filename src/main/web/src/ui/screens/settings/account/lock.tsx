import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Confirm } from '../../../components/confirm';
import { Field } from '../../../components/field';
import { Form } from '../../../components/form';
import { Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { SwitchRow } from '../../../components/switch';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { type Key, t } from '../../../shared/texts';
import { presentReauthenticated } from './reauthentication';

/** Sets, changes and removes the passphrase that encrypts the keys and messages on this device. */
export function LockRows({ locked }: { locked: boolean }): JSX.Element {
  const parley = useParley();
  const choose = (title: Key): void =>
    presentReauthenticated(t(title), close => <NewPassphrase title={t(title)} onClose={close} />);
  const remove = (): void =>
    presentReauthenticated(t('lock.remove'), close => (
      <Confirm
        title={t('lock.remove')}
        text={t('lock.remove.text')}
        action={t('lock.remove')}
        danger
        onConfirm={() => parley.account.lock('')}
        onClose={close}
      />
    ));
  return (
    <>
      <SwitchRow icon="lock" label={t('lock')} checked={locked} onChange={on => (on ? choose('lock') : remove())} />
      {locked && <Row icon="edit" label={t('lock.change')} arrow onClick={() => choose('lock.change')} />}
    </>
  );
}

function NewPassphrase({ title, onClose }: { title: string; onClose: () => void }): JSX.Element {
  const parley = useParley();
  const [passphrase, setPassphrase] = useState('');
  const [repeated, setRepeated] = useState('');
  const [differs, setDiffers] = useState(false);
  const lock = async (): Promise<void> => {
    setDiffers(passphrase !== repeated);
    if (passphrase !== repeated) return;
    await parley.account.lock(passphrase);
    onClose();
    showToast(t('lock.done'));
  };
  const field = { type: 'password', required: true, autocomplete: 'new-password' } as const;
  return (
    <Sheet title={title} text={t('lock.text')} onClose={onClose}>
      <Form action={t('lock.set')} onSubmit={lock}>
        <Field {...field} label={t('passphrase')} autofocus value={passphrase} onInput={setPassphrase} />
        <Field {...field} label={t('lock.repeat')} value={repeated} onInput={setRepeated} />
        <p class="error-message alarm" role="alert">
          {differs && t('lock.differs')}
        </p>
      </Form>
    </Sheet>
  );
}
