import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Copy } from '../../model';
import { type Action, ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Digits } from '../components/digits';
import { FlagRow } from '../components/flag';
import { short } from '../shared/person';
import { route } from '../shared/route';
import { t } from '../shared/texts';
import { WordField } from '../shared/word-field';

/** Sign-in for users who already have a key: from another device, a copy, words or a wallet. */
export function SignIn({ onBack }: { onBack: () => void }): JSX.Element {
  const parley = useParley();
  return (
    <>
      <h1>{t('arrive.title')}</h1>
      {parley.connection.value.origin === 'exposed' ? (
        <p class="notice">{t('problem.exposed')}</p>
      ) : (
        <div class="ways">
          <FromDevice />
          <FromCopy />
          <FromWords />
          {parley.account.hasWallet && <FromWallet />}
        </div>
      )}
      <button type="button" class="link" onClick={onBack}>
        {t('back')}
      </button>
    </>
  );
}

interface SignInMethodProps {
  title: string;
  text: string;
  action: Action;
  onSubmit: () => Promise<unknown>;
  open?: boolean;
  children?: ComponentChildren;
}

/** One sign-in method; opening one closes the others. */
function SignInMethod({ title, text, action, onSubmit, open, children }: SignInMethodProps): JSX.Element {
  return (
    <details name="way" open={open}>
      <summary>{title}</summary>
      <form
        onSubmit={event => {
          event.preventDefault();
          void action.run(onSubmit);
        }}
      >
        <p class="small quiet">{text}</p>
        {children}
        <button class="main" disabled={action.busy}>
          {t('arrive.go')}
        </button>
        <ErrorMessage of={action.problem} />
      </form>
    </details>
  );
}

function FromDevice(): JSX.Element {
  const parley = useParley();
  const action = useAction();
  const link = route.value.at === 'joining' ? route.value.link : '';
  const [code, setCode] = useState(link);
  const [digits, setDigits] = useState('');
  const join = (): Promise<void> => parley.account.joinDevice(code, setDigits).finally(() => setDigits(''));
  return (
    <SignInMethod
      title={t('arrive.device')}
      text={t('arrive.device.text')}
      action={action}
      onSubmit={join}
      open={link !== ''}
    >
      <label>
        {t('arrive.device.code')}
        <input
          required
          type="text"
          spellcheck={false}
          autocomplete="off"
          value={code}
          onInput={event => setCode(event.currentTarget.value)}
        />
      </label>
      {digits && (
        <div role="status">
          <p>{t('arrive.device.asked')}</p>
          <Digits of={digits} />
        </div>
      )}
    </SignInMethod>
  );
}

function FromCopy(): JSX.Element {
  const parley = useParley();
  const action = useAction();
  const [file, setFile] = useState<File | undefined>();
  const [passphrase, setPassphrase] = useState('');
  const [copy, setCopy] = useState<Copy | null>(null);
  const next = async (): Promise<void> => {
    if (copy) await copy.use();
    else if (file) setCopy(await parley.account.readCopy(await file.text(), passphrase));
  };
  return (
    <SignInMethod title={t('arrive.copy')} text={t('arrive.copy.text')} action={action} onSubmit={next}>
      {copy ? (
        <>
          <FlagRow address={copy.address} />
          <p>{t('arrive.copy.whose', { address: short(copy.address) })}</p>
        </>
      ) : (
        <>
          <label>
            {t('arrive.copy.file')}
            <input
              required
              type="file"
              accept=".json,application/json"
              onChange={event => setFile(event.currentTarget.files?.[0])}
            />
          </label>
          <label>
            {t('passphrase')}
            <input
              required
              type="password"
              autocomplete="off"
              value={passphrase}
              onInput={event => setPassphrase(event.currentTarget.value)}
            />
          </label>
        </>
      )}
    </SignInMethod>
  );
}

function FromWords(): JSX.Element {
  const parley = useParley();
  const action = useAction();
  const [address, setAddress] = useState('');
  const [encryption, setEncryption] = useState('');
  const start = (): Promise<void> => parley.account.startWithWords(address, encryption);
  return (
    <SignInMethod title={t('arrive.words')} text={t('arrive.words.text')} action={action} onSubmit={start}>
      <WordField label={t('words.address')} value={address} onChange={setAddress} />
      <WordField label={t('words.encryption')} value={encryption} onChange={setEncryption} />
    </SignInMethod>
  );
}

function FromWallet(): JSX.Element {
  const parley = useParley();
  const action = useAction();
  const [name, setName] = useState('');
  return (
    <SignInMethod
      title={t('arrive.wallet')}
      text={t('arrive.wallet.text')}
      action={action}
      onSubmit={() => parley.account.startWithWallet(name.trim())}
    >
      <label>
        {t('welcome.name')}
        <input
          required
          maxLength={64}
          autocomplete="nickname"
          value={name}
          onInput={event => setName(event.currentTarget.value)}
        />
      </label>
    </SignInMethod>
  );
}
