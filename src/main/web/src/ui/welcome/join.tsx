import type { JSX } from 'preact';
import { Button } from '../components/button';
import { closeLink, type OpenedLink } from '../links/opened-link';
import { useLinkView } from '../links/preview';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { Encrypted, Step } from './frame';

/** The first screen of somebody who has opened an invite link. */
export function Join({ link, onSignIn }: { link: OpenedLink; onSignIn: () => void }): JSX.Element {
  const parley = useParley();
  const { kind, body, preview, ...heading } = useLinkView(link, 80);
  const canJoin = preview && preview.leadsTo !== 'node';
  const footer = canJoin ? (
    <>
      <Button onClick={onSignIn}>{t('welcome.signIn')}</Button>
      {preview.leadsTo !== 'channel' && <Encrypted />}
    </>
  ) : (
    kind !== 'loading' && <Button onClick={() => closeLink(parley)}>{t('join.leave')}</Button>
  );
  return (
    <Step key={kind} {...heading} footer={footer}>
      {body}
      {canJoin && <p class="welcome-note quiet centered">{t('welcome.text')}</p>}
    </Step>
  );
}
