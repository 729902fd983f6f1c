import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Link } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { Button } from '../../components/button';
import { present } from '../../components/modal';
import { QrCode } from '../../components/qr-code';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { t } from '../../shared/texts';
import { describeMaker, describeUse } from './describe';
import { opensElsewhere, ShareButtons } from './share-link';
import { TurnOff } from './turn-off';
import type { SharedLink } from './use-link';

interface Props {
  title: string;
  text: string | undefined;
  state: SharedLink;
  /** The URL to share; undefined while it is not known. */
  url: string | undefined;
  /** Replaces the usual confirmation of a copy. */
  copied?: string | undefined;
  /** The rows that configure the link. */
  settings: ComponentChildren;
  /** The content below the link. */
  children?: ComponentChildren;
  onClose: () => void;
}

/** One of the user's invite links to share, and a way to revoke each link of its kind. */
export function LinkSheet({ title, text, state, url, copied, settings, children, onClose }: Props): JSX.Element {
  const { link, others, busy, problem, create, markShared, drop } = state;
  const all = link ? [link, ...others] : others;
  const [isManaging, setManaging] = useState(false);
  const status = useRef<HTMLElement>(null);
  // Restores the focus if the focused button was removed with the link.
  useLayoutEffect(() => {
    if (document.activeElement === document.body) status.current!.closest('dialog')!.focus();
  }, [link?.id, busy]);
  const turnOff = (chosen: Link): void =>
    present(close => (
      <TurnOff link={chosen} onDone={() => (chosen === link ? onClose() : drop(chosen))} onClose={close} />
    ));
  return (
    <Sheet title={title} text={text} onClose={onClose}>
      {(link || busy) && <LinkCode url={url} />}
      <small ref={status} class="centered link-summary" role="status">
        {link && describeUse(link)}
      </small>
      {link && <ShareButtons text={url ?? ''} copied={copied} disabled={busy || !url} onShared={markShared} />}
      <ErrorMessage of={problem} />
      {!link && !busy && (
        <Button look="main" icon="link" onClick={create}>
          {t('link.create')}
        </Button>
      )}
      {all.length > 0 && (
        <Card>
          {link && settings}
          <Row icon="link" label={t('link.manage')} arrow onClick={() => setManaging(true)} />
        </Card>
      )}
      {children}
      {isManaging && all.length > 0 && (
        <Sheet title={t('link.manage')} onClose={() => setManaging(false)}>
          <Card>
            {all.map(one => (
              <LinkRow key={one.id} link={one} onTurnOff={() => turnOff(one)} />
            ))}
          </Card>
        </Sheet>
      )}
    </Sheet>
  );
}

/** The QR code of a link, or a placeholder while the link is loading. */
export function LinkCode({ url }: { url: string | undefined }): JSX.Element {
  if (!url) return <div class="qr qr-placeholder" role="img" aria-label={t('link.loading')} />;
  return opensElsewhere(url) ? (
    <QrCode text={url} label={t('invite.qr')} />
  ) : (
    <small class="centered">{t('invite.local')}</small>
  );
}

function LinkRow({ link, onTurnOff }: { link: Link; onTurnOff: () => void }): JSX.Element {
  return (
    <Row
      label={link.leadsTo === 'poster' ? t('link.withApproval') : describeMaker(link)}
      detail={describeUse(link)}
      onClick={onTurnOff}
    >
      <b class="alarm">{t('link.off.go')}</b>
    </Row>
  );
}
