import { copyText } from '../shared/clipboard';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';

interface Invitation {
  readonly text: string;
  /** False on 127.0.0.1, where the text is only an address: it can be pasted into Parley, but not opened. */
  readonly opensInBrowser: boolean;
  readonly copy: () => void;
  /** Opens the system's dialog for sharing, if there is one. */
  readonly share: (() => void) | undefined;
}

/** The user's own invite link. */
export function useInvitation(): Invitation {
  const text = useParley().me.value?.invitation ?? '';
  return {
    text,
    opensInBrowser: /^https?:/.test(text),
    copy: () => void copyText(text, t('invite.copied')),
    // Sharing rejects if the user cancels the dialog, which needs no error message.
    share: 'share' in navigator ? () => void navigator.share({ text }).catch(() => undefined) : undefined,
  };
}
