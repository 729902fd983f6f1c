import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Logo } from '../components/flag';
import { Form } from '../components/form';
import { useLayer } from '../components/modal';
import { Card, Row } from '../components/row';
import { Strip } from '../components/strip';
import { openedLink } from '../links/opened-link';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { Step } from './frame';
import { FromBackup } from './from-backup';
import { FromDevice } from './from-device';
import { FromWords } from './from-words';
import { NameField } from './name-field';

const METHODS = [
  { name: 'device', icon: 'laptop', Screen: FromDevice },
  { name: 'words', icon: 'buoy', Screen: FromWords },
  { name: 'backup', icon: 'file', Screen: FromBackup },
  { name: 'wallet', icon: 'wallet', Screen: FromWallet },
] as const;

type Method = (typeof METHODS)[number];

/** The ways into an existing account. The steps are layers and not routes, so that Back never leads here later. */
export function SignIn({ onBack }: { onBack: () => void }): JSX.Element {
  const parley = useParley();
  const [method, setMethod] = useState<Method>();
  useLayer(onBack);
  if (method) return <MethodStep method={method} onBack={() => setMethod(undefined)} />;
  const exposed = parley.connection.value.origin === 'exposed';
  return (
    <Step picture={<Logo size={80} />} title={t('signIn.title')} text={!exposed && t('signIn.text')} onBack={onBack}>
      {/* A link may lead to a stranger's server, whose page would get the account. */}
      {!exposed && openedLink(parley) && <Strip>{t('signIn.trust', { host: location.host })}</Strip>}
      {exposed ? (
        <Strip>{t('problem.exposed')}</Strip>
      ) : (
        <Card>
          {METHODS.filter(({ name }) => name !== 'wallet' || parley.account.hasWallet).map(one => (
            <Row icon={one.icon} label={t(`signIn.${one.name}`)} arrow onClick={() => setMethod(one)} />
          ))}
        </Card>
      )}
    </Step>
  );
}

function MethodStep({ method, onBack }: { method: Method; onBack: () => void }): JSX.Element {
  useLayer(onBack);
  return <method.Screen onBack={onBack} />;
}

function FromWallet({ onBack }: { onBack: () => void }): JSX.Element {
  const parley = useParley();
  const [name, setName] = useState('');
  return (
    <Step icon="wallet" title={t('signIn.wallet')} text={t('signIn.wallet.text')} onBack={onBack}>
      <Form action={t('welcome.continue')} onSubmit={() => parley.account.startWithWallet(name.trim())}>
        <NameField value={name} onInput={setName} />
      </Form>
    </Step>
  );
}
