import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { pageBase } from '../../base-url';
import type { Address } from '../../model';
import { Button } from '../components/button';
import { FlagOf, FlagRow, Logo } from '../components/flag';
import { Form } from '../components/form';
import { Icon } from '../components/icon';
import { Strip } from '../components/strip';
import { isHomeScreenApp } from '../notifications/install';
import { copyText } from '../shared/clipboard';
import { useParley } from '../shared/context';
import { lazy } from '../shared/lazy';
import { Name } from '../shared/person';
import { replace, route, startOver } from '../shared/route';
import { t } from '../shared/texts';
import { usePerson } from '../shared/use-person';
import { Step } from './frame';
import { NameField } from './name-field';

const SignIn = lazy(async () => (await import('./sign-in')).SignIn);
const FromDevice = lazy(async () => (await import('./from-device')).FromDevice);

/** The first screen: a name is enough. */
export function Welcome(): JSX.Element {
  const at = route.value;
  const [signingIn, setSigningIn] = useState(false);
  if (at.at === 'invited') return <Invitation by={at.by} />;
  if (at.at === 'joining') return <FromDevice link={at.link} onBack={() => replace({ at: 'list' })} />;
  if (signingIn) return <SignIn onBack={() => setSigningIn(false)} />;
  return (
    <Step
      picture={<Logo size={80} />}
      title={t('welcome.title')}
      text={at.at === 'operator' && t('welcome.operator')}
      footer={
        <>
          <Button onClick={() => setSigningIn(true)}>{t('welcome.signIn')}</Button>
          <Encrypted />
        </>
      }
    >
      {isHomeScreenApp() && (
        <Strip
          icon="info"
          actions={
            <Button look="link" onClick={() => setSigningIn(true)}>
              {t('welcome.bringAccount')}
            </Button>
          }
        >
          {t('welcome.fromSafari')}
        </Strip>
      )}
      <NewAccount />
    </Step>
  );
}

/** An invitation may lead to a stranger's server, so this screen offers no way to enter an existing account. */
function Invitation({ by }: { by: Address }): JSX.Element {
  const inviter = usePerson(by);
  return (
    <Step
      picture={<FlagOf address={by} size={80} />}
      title={
        inviter?.name ? (
          <>
            <Name person={inviter} /> {t('welcome.invites')}
          </>
        ) : (
          t('welcome.invited')
        )
      }
      text={<FlagRow address={by} />}
      footer={
        <>
          <small>{t('welcome.pasteThere')}</small>
          <Button compact icon="copy" onClick={() => void copyText(`${pageBase().href}#${by}`)}>
            {t('welcome.copyLink')}
          </Button>
          <Encrypted />
        </>
      }
    >
      <NewAccount />
    </Step>
  );
}

function NewAccount(): JSX.Element {
  const parley = useParley();
  const [name, setName] = useState('');
  // Loads the rest of the page while the user types. A failure is shown when the script is needed.
  useEffect(() => void (name && import('../main-layout').catch(() => undefined)), [name === '']);
  const start = async (): Promise<void> => {
    await parley.account.start(name.trim());
    const at = route.peek();
    if (at.at === 'invited') startOver({ at: 'chat', chat: await parley.people.dialog(at.by) });
    else if (at.at !== 'operator') replace({ at: 'list' });
  };
  return (
    <>
      <Form action={t('welcome.continue')} onSubmit={start}>
        <NameField value={name} onInput={setName} />
        {parley.connection.value.origin === 'exposed' && <Strip>{t('welcome.exposed')}</Strip>}
      </Form>
      <p class="welcome-note quiet centered">{t('welcome.text')}</p>
    </>
  );
}

/** Over plain HTTP, others could change the page, so it promises nothing. */
function Encrypted(): JSX.Element | null {
  if (useParley().connection.value.origin === 'exposed') return null;
  return (
    <small>
      <Icon name="lock" inline /> {t('welcome.encrypted')}
    </small>
  );
}
