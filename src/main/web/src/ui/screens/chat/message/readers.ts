import { useEffect } from 'preact/hooks';
import type { Chat, MessageId, Readers } from '../../../../model';
import { t } from '../../../shared/texts';

export const describeReaders = ({ read, unconfirmed }: Readers): string =>
  t('delivery.readByOf', { read: read.length, all: read.length + unconfirmed.length });

/** Calls `chat.watchReaders` while `isShown` holds and the tab is visible. */
export function useWatchReaders(chat: Chat, isShown: boolean, message?: MessageId): void {
  useEffect(() => {
    if (!isShown) return undefined;
    let stop: (() => void) | undefined;
    const update = (): void => {
      stop?.();
      stop = document.visibilityState === 'visible' ? chat.watchReaders(message) : undefined;
    };
    update();
    document.addEventListener('visibilitychange', update);
    return () => {
      document.removeEventListener('visibilitychange', update);
      stop?.();
    };
  }, [chat, isShown, message]);
}
