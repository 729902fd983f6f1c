import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address } from '../../model';
import { Button } from '../components/button';
import { FlagRow } from '../components/flag';
import { present } from '../components/modal';
import { useParley } from '../shared/context';
import { lazy } from '../shared/lazy';
import { t } from '../shared/texts';
import { PasteLink } from './start-chat';
import { useInvitation } from './use-invitation';

const InviteSheet = lazy(async () => (await import('./invite-sheet')).InviteSheet);

export const showInviteSheet = (): void => present(close => <InviteSheet onClose={close} />);

/** For a user without chats: the two ways to get one. */
export function FirstChat(): JSX.Element {
  const me = useParley().me.value;
  const { opensInBrowser, copy, share } = useInvitation();
  const [pasted, setPasted] = useState<Address>();
  return (
    <div class="first-chat stack">
      <div class="first-chat-head stack centered">
        {me && <FlagRow address={me.address} size={32} />}
        <h2>{t('invite.title')}</h2>
        <p class="quiet">{t('invite.text')}</p>
      </div>
      <Button look={pasted ? 'soft' : 'main'} icon="link" onClick={copy}>
        {t('invite.copy')}
      </Button>
      {opensInBrowser ? (
        <div class="button-pair">
          {share && (
            <Button look="soft" icon="share" onClick={share}>
              {t('invite.share')}
            </Button>
          )}
          <Button look="soft" icon="qr" onClick={showInviteSheet}>
            {t('invite.showQr')}
          </Button>
        </div>
      ) : (
        <small class="centered">{t('invite.local')}</small>
      )}
      <p class="first-chat-or">{t('paste.or')}</p>
      <PasteLink address={pasted} onChange={setPasted} />
    </div>
  );
}
