import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { Digits } from '../components/digits';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { Step } from './frame';

interface Props {
  /** The link in the other device's QR code. Without it, the user types the code. */
  link?: string;
  onBack: () => void;
}

/** Gets the account from another device of the user. */
export function FromDevice({ link, onBack }: Props): JSX.Element {
  const parley = useParley();
  const [code, setCode] = useState('');
  const [digits, setDigits] = useState('');
  const leaving = useMemo(() => new AbortController(), []);
  useEffect(() => () => leaving.abort(), []);
  const join = (): Promise<void> =>
    parley.account.joinDevice(link ?? code, setDigits, leaving.signal).finally(() => setDigits(''));
  return (
    <Step
      icon="laptop"
      title={t('signIn.device.title')}
      text={t(link ? 'signIn.device.scanned' : 'signIn.device.text')}
      onBack={onBack}
    >
      <Form action={t(digits ? 'signIn.device.waiting' : 'welcome.continue')} onSubmit={join}>
        {!link && <Field label={t('signIn.device.code')} required autofocus verbatim value={code} onInput={setCode} />}
        <div class="device-digits stack centered" role="status">
          {digits && (
            <>
              <p>{t('signIn.device.compare')}</p>
              <Digits of={digits} />
            </>
          )}
        </div>
      </Form>
    </Step>
  );
}
