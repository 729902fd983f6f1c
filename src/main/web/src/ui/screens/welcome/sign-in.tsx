import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Problem } from '../../../model';
import { ErrorMessage } from '../../components/action';
import { Button } from '../../components/button';
import { Logo } from '../../components/flag';
import { useLayer } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { openedLink } from '../../shared/opened-link';
import { canUsePasskeys } from '../../shared/passkey';
import { t } from '../../shared/texts';
import { Step } from './frame';
import { FromBackup } from './from-backup';
import { FromDevice } from './from-device';
import { FromWords } from './from-words';

const METHODS = [
  { name: 'words', icon: 'buoy', Screen: FromWords },
  { name: 'device', icon: 'laptop', Screen: FromDevice },
  { name: 'backup', icon: 'file', Screen: FromBackup },
] as const;

type Method = (typeof METHODS)[number];

interface Props {
  /** Why the passkey did not work. */
  problem: Problem | null;
  onPasskey: () => void;
  onBack: () => void;
}

/** The sign-in methods. The steps are overlays rather than routes, so that Back never leads here later. */
export function SignIn({ problem, onPasskey, onBack }: Props): JSX.Element {
  const parley = useParley();
  const [method, setMethod] = useState<Method>();
  const [isUnfolded, setUnfolded] = useState(!canUsePasskeys());
  useLayer(onBack);
  if (method) return <MethodStep method={method} onBack={() => setMethod(undefined)} />;
  const exposed = parley.connection.value.origin === 'exposed';
  return (
    <Step picture={<Logo size={80} />} title={t('signIn.title')} onBack={onBack}>
      {/* A link may lead to a stranger's server, whose page would get the account. */}
      {!exposed && openedLink(parley) && <Strip>{t('signIn.trust', { host: location.host })}</Strip>}
      <ErrorMessage of={problem} />
      {exposed ? (
        <Strip>{t('problem.exposed')}</Strip>
      ) : (
        <div class="stack">
          {canUsePasskeys() && (
            <Button look="main" icon="unlock" onClick={onPasskey}>
              {t('signIn.passkey')}
            </Button>
          )}
          {canUsePasskeys() && (
            <Button aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
              {t('signIn.other')}
            </Button>
          )}
          {isUnfolded && (
            <Card hint={parley.access.value === 'private' && t('signIn.admin.text')}>
              {METHODS.map(one => (
                <Row icon={one.icon} label={t(`signIn.${one.name}`)} arrow onClick={() => setMethod(one)} />
              ))}
            </Card>
          )}
        </div>
      )}
    </Step>
  );
}

function MethodStep({ method, onBack }: { method: Method; onBack: () => void }): JSX.Element {
  useLayer(onBack);
  return <method.Screen onBack={onBack} />;
}
