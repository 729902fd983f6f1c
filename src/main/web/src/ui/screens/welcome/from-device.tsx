import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { Digits } from '../../components/digits';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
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
  return (
    <Step
      icon="laptop"
      title={t('signIn.device')}
      text={t(link ? 'signIn.device.scanned' : 'signIn.device.text')}
      onBack={onBack}
    >
      <JoinForm
        waiting={t('signIn.device.waiting')}
        hint={t('signIn.device.compare')}
        onJoin={(show, signal) => parley.account.joinDevice(link ?? code, show, signal)}
      >
        {!link && <Field label={t('signIn.device.code')} required autofocus verbatim value={code} onInput={setCode} />}
      </JoinForm>
    </Step>
  );
}

interface FormProps {
  /** The label of the button, and the text above the digits, until the other device has agreed. */
  waiting: string;
  hint: string;
  onJoin: (show: (digits: string) => void, signal: AbortSignal) => Promise<void>;
  children?: ComponentChildren;
}

export function JoinForm({ waiting, hint, onJoin, children }: FormProps): JSX.Element {
  const [digits, setDigits] = useState('');
  const leaving = useMemo(() => new AbortController(), []);
  useEffect(() => () => leaving.abort(), []);
  const join = (): Promise<void> => onJoin(setDigits, leaving.signal).finally(() => setDigits(''));
  return (
    <Form action={digits ? waiting : t('welcome.continue')} onSubmit={join}>
      {children}
      <div class="device-digits stack centered" role="status">
        {digits && (
          <>
            <p>{hint}</p>
            <Digits of={digits} />
          </>
        )}
      </div>
    </Form>
  );
}
