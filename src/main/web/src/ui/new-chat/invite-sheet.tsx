import type { JSX } from 'preact';
import { Button } from '../components/button';
import { QrCode } from '../components/qr-code';
import { Sheet } from '../components/sheet';
import { t } from '../shared/texts';
import { useInvitation } from './use-invitation';

/** The user's own invite link: as a QR code, to copy, and to share. */
export function InviteSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const { text, opensInBrowser, copy, share } = useInvitation();
  return (
    <Sheet title={t('invite')} text={t('invite.text')} onClose={onClose}>
      {opensInBrowser ? (
        <QrCode text={text} label={t('invite.qr')} />
      ) : (
        <small class="centered">{t('invite.local')}</small>
      )}
      <div class="button-pair">
        <Button look={share ? 'soft' : 'main'} icon="copy" onClick={copy}>
          {t('invite.copyShort')}
        </Button>
        {share && (
          <Button look="main" icon="share" onClick={share}>
            {t('invite.share')}
          </Button>
        )}
      </div>
    </Sheet>
  );
}
