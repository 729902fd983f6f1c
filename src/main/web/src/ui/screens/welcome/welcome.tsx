import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { pageBase } from '../../../base-url';
import type { Address } from '../../../model';
import { useAction } from '../../components/action';
import { Button } from '../../components/button';
import { copyText } from '../../components/clipboard';
import { FlagOf, Logo } from '../../components/flag';
import { Form } from '../../components/form';
import { lazy } from '../../components/lazy';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { isHomeScreenApp } from '../../shared/install';
import { isCreatingAccount, openedLink } from '../../shared/opened-link';
import { requestPasskey, keepsPasskeys } from '../../shared/passkey';
import { replace, route, startOver } from '../../shared/route';
import { t } from '../../shared/texts';
import { usePerson } from '../../shared/use-person';
import { PasteButton, PasteField } from '../../widgets/invitations/paste-field';
import { Name } from '../../widgets/people/person';
import { Encrypted, Step } from './frame';
import { useNewcomer } from './newcomer';
import { needsOtherBrowser, OtherBrowser } from './other-browser';

const Join = lazy(async () => (await import('./join')).Join);
const SignIn = lazy(async () => (await import('./sign-in')).SignIn);
const NewAddress = lazy(async () => (await import('./new-address')).NewAddress);
const FromDevice = lazy(async () => (await import('./from-device')).FromDevice);

/** The first screen: a name is enough, or in a private network a name and a link. */
export function Welcome(): JSX.Element {
  const parley = useParley();
  const at = route.value;
  const link = openedLink(parley);
  const isPrivate = parley.access.value === 'private';
  const [signingIn, setSigningIn] = useState(false);
  // Somebody who asks an admin for a link opens it in this tab.
  useEffect(() => void (link && setSigningIn(false)), [link?.code]);
  const { problem, run } = useAction();
  const askForPasskey = (): void =>
    void run(() => requestPasskey().then(passkey => passkey && parley.account.startWithPasskey(passkey)));
  // Shows the other sign-in methods behind the passkey dialog, for users who dismiss it.
  const signIn = (): void => {
    if (keepsPasskeys()) askForPasskey();
    setSigningIn(true);
  };
  const inviter = at.at === 'invited' && !isPrivate && !link ? at.by : undefined;
  const newUrl = parley.newUrl.value;
  if (newUrl && !signingIn && at.at !== 'joining' && !isCreatingAccount.value)
    return <NewAddress url={newUrl} onSignIn={signIn} />;
  if (!link && needsOtherBrowser())
    return <OtherBrowser link={at.at === 'joining' ? at.link : inviter && linkOf(inviter)} />;
  if (inviter) return <Invitation by={inviter} />;
  if (at.at === 'joining') return <FromDevice link={at.link} onBack={() => replace({ at: 'list' })} />;
  if (signingIn) return <SignIn problem={problem} onPasskey={askForPasskey} onBack={() => setSigningIn(false)} />;
  if (link) return <Join key={link.code} link={link} onSignIn={signIn} />;
  return (
    <Step
      key={isPrivate}
      picture={<Logo size={80} />}
      title={t(isPrivate ? 'private.title' : 'welcome.title')}
      text={
        isPrivate
          ? `${t('private.host', { host: location.hostname })} ${t('private.text')}`
          : at.at === 'operator' && t('welcome.operator')
      }
      footer={
        <>
          <Button look={isPrivate && !isHomeScreenApp() ? 'main' : 'plain'} onClick={signIn}>
            {t('welcome.signIn')}
          </Button>
          <Encrypted />
        </>
      }
    >
      {isHomeScreenApp() && <PasteButton look={isPrivate ? 'main' : 'soft'} />}
      {isPrivate ? <PasteField /> : <NewAccount />}
    </Step>
  );
}

const linkOf = (inviter: Address): string => `${pageBase().href}#${inviter}`;

/** The first screen for a personal invitation. It offers no sign-in, since the link may lead to a stranger's server. */
function Invitation({ by }: { by: Address }): JSX.Element {
  const inviter = usePerson(by);
  return (
    <Step
      picture={<FlagOf address={by} name={inviter?.name} size={80} />}
      title={
        inviter?.name ? (
          <>
            <Name person={inviter} /> {t('welcome.invites')}
          </>
        ) : (
          t('welcome.invited')
        )
      }
      footer={
        <>
          <small>{t('welcome.pasteThere')}</small>
          <Button compact icon="copy" onClick={() => void copyText(linkOf(by))}>
            {t('invite.copyShort')}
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
  const newcomer = useNewcomer();
  const start = async (): Promise<void> => {
    await newcomer.prepare();
    await parley.account.start(newcomer.name);
    const at = route.peek();
    if (at.at === 'invited') startOver({ at: 'chat', chat: await parley.people.dialog(at.by) });
    else if (at.at !== 'operator') replace({ at: 'list' });
  };
  return (
    <>
      <Form action={t('welcome.continue')} onSubmit={start}>
        {newcomer.fields}
        {parley.connection.value.origin === 'exposed' && <Strip>{t('welcome.exposed')}</Strip>}
      </Form>
      <p class="welcome-note quiet centered">{t('welcome.text')}</p>
    </>
  );
}
