/** The tab's side of `media-range.ts`: serves the range requests that the service worker forwards for a file's URL. */
import { pageBase } from '../../../../base-url';
import { SLICE_BYTES } from '../../../../file-format';
import { newMediaUrl, type RangeResponse, type RangeRequest } from '../../../../media-range';
import type { ChatFile } from '../../../../model';
import { reportUnexpected } from '../../../shared/errors';

/**
 * The maximum number of pieces per range response. The first response after a seek has one, so that playback starts at
 * once.
 */
const MAX_SLICES = 4;
/** How long to wait for the service worker, which may still be installing on the first visit. */
const CONTROL_TIMEOUT_MS = 3_000;

/** Whether this node's service worker controls this tab. If not, the worker is asked to claim it. */
export async function hasWorker(): Promise<boolean> {
  const workers = navigator.serviceWorker as ServiceWorkerContainer | undefined;
  const base = pageBase().href;
  const registration = await workers?.getRegistration(base).catch(() => undefined);
  if (!workers || registration?.scope !== base) return false;
  const controls = (): boolean => workers.controller !== null && workers.controller === registration.active;
  if (controls()) return true;
  void workers.ready.then(() => registration.active?.postMessage('claim'));
  await new Promise(resolve => {
    workers.addEventListener('controllerchange', resolve, { once: true });
    setTimeout(resolve, CONTROL_TIMEOUT_MS);
  });
  return controls();
}

/** Serves one file until `signal` is aborted. */
export class Stream {
  readonly url = newMediaUrl(pageBase());
  /** Whether any range was requested. Stays false with an outdated service worker, or a player that uses no ranges. */
  wasAsked = false;
  /** Why the latest read has failed. */
  error: unknown;
  private next = 0;
  private slices = 0;

  constructor(
    private readonly file: ChatFile,
    private readonly size: number,
    private readonly type: string,
    signal: AbortSignal,
  ) {
    const listen = async ({ data, ports }: MessageEvent<RangeRequest | undefined>): Promise<void> => {
      if (data?.media === this.url) ports[0]!.postMessage(signal.aborted ? null : await this.answer(data));
    };
    navigator.serviceWorker.addEventListener('message', event => void listen(event), { signal });
  }

  private async answer({ from, to }: RangeRequest): Promise<RangeResponse> {
    const { file, size, type } = this;
    this.wasAsked = true;
    this.slices = from === this.next ? Math.min(this.slices + 1, MAX_SLICES) : 1;
    const end = (this.next = Math.min(to, size, (Math.floor(from / SLICE_BYTES) + this.slices) * SLICE_BYTES));
    try {
      const bytes = from < end ? await file.read(from, end) : new Uint8Array();
      this.error = undefined;
      return { type, size, bytes: bytes as Uint8Array<ArrayBuffer> };
    } catch (error) {
      reportUnexpected(error);
      this.error = error;
      return null;
    }
  }
}
