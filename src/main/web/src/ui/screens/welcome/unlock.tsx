import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { present } from '../../components/modal';
import { useParley } from '../../shared/context';
import { openedLink } from '../../shared/opened-link';
import { t } from '../../shared/texts';
import { Step } from './frame';

/** Asks for the passphrase that decrypts the keys and messages on this device. */
export function Unlock(): JSX.Element {
  const parley = useParley();
  const [passphrase, setPassphrase] = useState('');
  const offerLogOut = (): void =>
    present(close => (
      <Confirm
        title={t('unlock.forgot')}
        text={t('unlock.forgot.text')}
        action={t('logOut.go')}
        danger
        onConfirm={() => parley.account.remove()}
        onClose={close}
      />
    ));
  return (
    <Step
      icon="lock"
      title={t('unlock.title')}
      text={t(openedLink(parley) ? 'unlock.link' : 'unlock.text')}
      footer={<Button onClick={offerLogOut}>{t('unlock.forgot')}</Button>}
    >
      <Form action={t('unlock.go')} onSubmit={() => parley.account.unlock(passphrase)}>
        <Field
          label={t('passphrase')}
          type="password"
          required
          autofocus
          autocomplete="current-password"
          value={passphrase}
          onInput={setPassphrase}
        />
      </Form>
    </Step>
  );
}
