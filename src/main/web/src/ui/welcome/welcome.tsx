import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { pageBase } from '../../base-url';
import type { Address } from '../../model';
import { Button } from '../components/button';
import { FlagOf, FlagRow, Logo } from '../components/flag';
import { Form } from '../components/form';
import { Strip } from '../components/strip';
import { openedLink } from '../links/opened-link';
import { PasteField } from '../links/paste-field';
import { isHomeScreenApp } from '../notifications/install';
import { copyText } from '../shared/clipboard';
import { useParley } from '../shared/context';
import { lazy } from '../shared/lazy';
import { Name } from '../shared/person';
import { replace, route, startOver } from '../shared/route';
import { t } from '../shared/texts';
import { usePerson } from '../shared/use-person';
import { Encrypted, Step } from './frame';
import { Join } from './join';
import { NameField, useNewName } from './name-field';

const SignIn = lazy(async () => (await import('./sign-in')).SignIn);
const FromDevice = lazy(async () => (await import('./from-device')).FromDevice);

/** The first screen: a name is enough, or in a private network a name and a link. */
export function Welcome(): JSX.Element {
  const parley = useParley();
  const at = route.value;
  const link = openedLink(parley);
  const isPrivate = parley.access.value === 'private';
  const [signingIn, setSigningIn] = useState(false);
  if (at.at === 'invited' && !isPrivate && !link) return <Invitation by={at.by} />;
  if (at.at === 'joining') return <FromDevice link={at.link} onBack={() => replace({ at: 'list' })} />;
  if (signingIn) return <SignIn onBack={() => setSigningIn(false)} />;
  if (link) return <Join key={link.code} link={link} onSignIn={() => setSigningIn(true)} />;
  return (
    <Step
      key={isPrivate}
      picture={<Logo size={80} />}
      title={t(isPrivate ? 'private.title' : 'welcome.title')}
      text={isPrivate ? t('private.text') : at.at === 'operator' && t('welcome.operator')}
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
      {isPrivate ? <PasteField /> : <NewAccount />}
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
  const [name, setName] = useNewName();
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
