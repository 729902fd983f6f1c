import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { Button } from '../../components/button';
import { invitedTo } from '../../shared/app-name';
import { useParley } from '../../shared/context';
import { closeLink, type OpenedLink } from '../../shared/opened-link';
import { t } from '../../shared/texts';
import { Encrypted, Step } from './frame';
import { SignInAction } from './join-form';
import { needsOtherBrowser, OtherBrowser } from './other-browser';
import { useLinkView } from './preview';

/** The first screen of somebody who has opened an invite link. */
export function Join({ link, onSignIn }: { link: OpenedLink; onSignIn: () => void }): JSX.Element {
  const parley = useParley();
  const { kind, body, preview, ...heading } = useLinkView(link, 80);
  const network = preview?.chat ? preview.network : preview?.title;
  useEffect(() => {
    invitedTo.value = network;
    return () => void (invitedTo.value = undefined);
  }, [network]);
  const canJoin = preview && preview.leadsTo !== 'node';
  if (canJoin && needsOtherBrowser()) return <OtherBrowser link={link.url.href} heading={heading} />;
  const footer = kind !== 'loading' && (
    <>
      <Button onClick={onSignIn}>{t('welcome.signIn')}</Button>
      {!canJoin && <Button onClick={() => closeLink(parley)}>{t('back')}</Button>}
      {canJoin && preview.leadsTo !== 'channel' && <Encrypted />}
    </>
  );
  return (
    <Step key={kind} {...heading} footer={footer}>
      <SignInAction.Provider value={onSignIn}>{body}</SignInAction.Provider>
      {canJoin && !preview.isFirst && <p class="welcome-note quiet centered">{t('welcome.text')}</p>}
    </Step>
  );
}
