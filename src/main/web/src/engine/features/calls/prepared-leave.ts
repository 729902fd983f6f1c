import type { Time } from '../../../model';
import { tolerate } from '../../base/errors';
import type { Session } from '../../sync/session';
import { encodePresence } from './call-state';
import type { CallHandle } from './stored-calls';

/** Nodes accept a signature for 30 seconds, and browsers stop a service worker that is idle for as long. */
const RENEW_MS = 10_000;

/** Keeps a signed leave ready. A closing tab can neither sign nor write to the outbox, but it can start one request. */
export class PreparedLeave {
  private post: (() => void) | undefined;
  /** When the leave was last prepared, on the monotonic clock, and which presence it supersedes. */
  private prepared: { readonly at: number; readonly after: Time } | undefined;

  constructor(
    private readonly session: Session,
    private readonly device: string,
  ) {}

  /** Signs the leave again if it is getting old, or a heartbeat has superseded it. */
  update(handle: CallHandle | undefined): void {
    const { env } = this.session;
    const own = handle?.call.peek()?.present.find(({ device }) => device === this.device);
    if (!handle || !own) return void (this.post = this.prepared = undefined);
    if (this.prepared?.after === own.updatedAt && env.monotonic() - this.prepared.at < RENEW_MS) return;
    const prepared = (this.prepared = { at: env.monotonic(), after: own.updatedAt });
    // Every request passes the service worker, and a closing tab cannot wait for it to start.
    globalThis.navigator?.serviceWorker?.controller?.postMessage('keep alive');
    handle
      .presign(encodePresence({ ...own, state: 'left', updatedAt: env.now() }))
      .then(post => prepared === this.prepared && (this.post = post), tolerate(env));
  }

  send(): void {
    this.post?.();
  }
}
