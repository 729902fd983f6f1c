import type { JSX } from 'preact';
import { Button } from '../../components/button';
import { copyText } from '../../components/clipboard';
import { t } from '../../shared/texts';

export const copyLink = (text: string): void => void copyText(text, t('invite.copied'));

/** Opens the system's dialog for sharing, if there is one. It rejects if the user cancels, which is no error. */
export const shareLink =
  'share' in navigator ? (text: string): void => void navigator.share({ text }).catch(() => undefined) : undefined;

/** Whether other devices can open a link, which they cannot if it points to localhost. */
export const opensElsewhere = (text: string): boolean =>
  /^https?:\/\/(?!(localhost|127\.[\d.]+|\[::1\])[:/])/.test(text);

interface Props {
  text: string;
  disabled?: boolean;
  /** Replaces the usual confirmation of a copy. */
  copied?: string | undefined;
  onShared?: () => void;
}

export function ShareButtons({ text, disabled, copied = t('invite.copied'), onShared }: Props): JSX.Element {
  const press = (action: (text: string) => void) => (): void => {
    action(text);
    onShared?.();
  };
  return (
    <div class="button-pair">
      <Button
        look={shareLink ? 'soft' : 'main'}
        icon="copy"
        disabled={disabled}
        onClick={press(link => void copyText(link, copied))}
      >
        {t('invite.copyShort')}
      </Button>
      {shareLink && (
        <Button look="main" icon="share" disabled={disabled} onClick={press(shareLink)}>
          {t('invite.share')}
        </Button>
      )}
    </div>
  );
}
