import type { JSX } from 'preact';
import type { Network } from '../../network';
import { Button } from '../components/button';
import { QrCode } from '../components/qr-code';
import { Sheet } from '../components/sheet';
import { opensElsewhere, ShareButtons } from '../links/share-link';
import { Admins } from '../network/admins';
import { ErrorMessage } from '../shared/action';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { useLoad } from '../shared/use-load';
import { usePrint } from '../shared/use-print';

/** Shows the network's poster: a permanent invite link that needs approval. Opening it as an admin creates the link. */
export function PosterSheet({ network, onClose }: { network: Network; onClose: () => void }): JSX.Element {
  const { links } = useParley();
  const isAdmin = network.role === 'admin';
  const { value, problem } = useLoad(async () => ({ url: await (isAdmin ? links.forPoster() : links.poster()) }), []);
  const print = usePrint();
  const url = value?.url;
  const hasNone = value && !url;
  return (
    <Sheet
      title={t(isAdmin ? 'poster' : 'invite.friend')}
      text={value && t(url ? 'poster.text' : 'invite.adminsOnly')}
      onClose={onClose}
    >
      {!value && !problem && <div class="qr qr-placeholder" role="img" aria-label={t('link.loading')} />}
      {url && (
        <>
          {opensElsewhere(url) ? (
            <QrCode text={url} label={t('invite.qr')} />
          ) : (
            <small class="centered">{t('invite.local')}</small>
          )}
          <ShareButtons text={url} />
          <Button look="soft" icon="print" onClick={() => print(<Poster name={network.name} url={url} />)}>
            {t('poster.print')}
          </Button>
        </>
      )}
      <ErrorMessage of={problem} />
      {hasNone && <Admins onOpened={onClose} />}
    </Sheet>
  );
}

function Poster({ name, url }: { name: string; url: string }): JSX.Element {
  return (
    <div class="poster stack centered">
      <h1 dir="auto">{name}</h1>
      <QrCode text={url} label={t('invite.qr')} />
      <p>{t('poster.scan')}</p>
      <small dir="ltr">{url}</small>
    </div>
  );
}
