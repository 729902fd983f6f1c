import type { JSX } from 'preact';
import { QrCode } from '../../components/qr-code';
import { Row } from '../../components/row';
import { clubName, t } from '../../shared/texts';
import { usePrint } from '../../shared/use-print';

/** The row that prints a page with the club's name and the QR code of an invite link. */
export function PrintPosterRow({ url }: { url: string }): JSX.Element {
  const print = usePrint();
  const poster = (
    <div class="poster stack centered">
      <h1 dir="auto">{clubName.value}</h1>
      <QrCode text={url} label={t('invite.qr')} />
      <p>{t('poster.scan')}</p>
      <small dir="ltr">{url}</small>
    </div>
  );
  return <Row icon="print" label={t('poster.print')} onClick={() => print(poster)} />;
}
