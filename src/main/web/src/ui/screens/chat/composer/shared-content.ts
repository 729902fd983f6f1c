/** Holds content from the system's share sheet in memory, until it reaches a composer. */
import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { ChatId } from '../../../../model';
import type { Shared } from '../../../../share-target';

/** The share for which the user has yet to choose a chat. `lost`: it was too large, or has timed out. */
export const incoming = signal<Shared | 'lost' | undefined>(undefined);

/** The share that waits for the composer of the chosen chat. */
export const addressed = signal<{ readonly chat: ChatId; readonly shared: Shared } | undefined>(undefined);

export function fetchShare(id: string): void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }: MessageEvent<Shared | undefined>) => {
    incoming.value = data && (data.text || data.files.length > 0) ? data : 'lost';
    port1.close();
  };
  navigator.serviceWorker?.controller?.postMessage({ share: id }, [port2]);
}

/** Calls `fill` once for each share that the user addresses to this chat. */
export function useShared(chat: ChatId, fill: (shared: Shared) => void): void {
  const waiting = addressed.value;
  useEffect(() => {
    if (waiting?.chat !== chat) return;
    addressed.value = undefined;
    fill(waiting.shared);
  }, [waiting]);
}
