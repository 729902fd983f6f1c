/** The page's side of `media-range.ts`: gives a file a URL whose ranges the service worker asks this page for. */
import { pageBase } from '../../base-url';
import { SLICE_BYTES } from '../../file-format';
import { newMediaUrl, type RangeResponse, type RangeRequest } from '../../media-range';
import type { ChatFile } from '../../model';
import { reportUnexpected } from '../shared/errors';

/** The first answer after a jump has one piece, so that playing starts at once. Further ones grow to this many. */
const MAX_SLICES = 4;
/** On the first visit, the worker may still be installing. */
const CONTROL_TIMEOUT_MS = 3_000;

/** Whether this node's worker gets the requests of this page. It takes over a page that was loaded without it. */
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
  /** False if the worker is of an earlier version, or if the browser's player asks for no ranges. */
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
