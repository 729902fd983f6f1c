/**
 * One logical event stream from the node. It is a single response if that works, and a series of long polls while a
 * proxy buffers responses. The reader sees no difference.
 */
import { childController } from '../../base/abort';
import type { Cancel } from '../../base/environment';
import { require } from '../../protocol/wire';
import type { Api } from './api';
import { readEvents, recordIn, type ServerEvent } from './events';

/** A stream that is silent for so long before its `ready` event is being held back. */
const HELD_MS = 3_000;
/** A poll that is silent for so long after its `ready` event was not held back. */
const NOT_HELD_MS = 2_000;
const LONG_POLL_SECONDS = 25;
/** Paces the polls, since siblings repeat recent events, which ends a poll at once. */
const MIN_INTERVAL_MS = 250;

/** The maximum number of missed events to replay. The stream is oldest-first, so beyond this a resync shows new texts sooner. */
const MAX_MISSED = 200;

/** Whether the device polls. It outlives a connection. */
export interface Mode {
  readonly isPolling: () => boolean;
  readonly setPolling: (isPolling: boolean) => void;
}

interface Request {
  readonly response: Promise<Response>;
  readonly controller: AbortController;
  readonly isPoll: boolean;
  readonly began: number;
}

export class PollingFallback {
  private request: Request;
  /** Whether the current response has had its `ready` event. */
  private isReady = false;
  /** The data of the last `ready` event, which names the serving node; undefined after a `resync`. */
  private lastReady: string | undefined;
  private cancelWatchdog: Cancel | undefined;

  /** Sends the first request at once. */
  constructor(
    private readonly api: Api,
    private readonly mode: Mode,
    private cursor: string | undefined,
    private readonly signal: AbortSignal,
  ) {
    this.request = this.send();
  }

  /**
   * Waits for the headers of a response. Call it after the node has answered another request, so that silence points to
   * a proxy.
   */
  async opened(): Promise<Response> {
    for (;;) {
      try {
        return await this.watched(this.request.response);
      } catch (e) {
        if (!this.wasHeldBack) throw e;
        this.sendNext();
      }
    }
  }

  /** Yields the events of all responses, as `readEvents` does for one. */
  async *events(heard: () => void): AsyncGenerator<ServerEvent> {
    const { env } = this.api;
    while (yield* this.read(await this.opened(), heard)) {
      const earlyMs = this.request.began + MIN_INTERVAL_MS - env.monotonic();
      if (earlyMs > 0) await new Promise<void>(resolve => env.after(earlyMs, resolve));
      this.signal.throwIfAborted();
      this.sendNext();
    }
  }

  /** Yields the events of one response, and returns whether another request continues the stream. */
  private async *read({ body }: Response, heard: () => void): AsyncGenerator<ServerEvent, boolean> {
    const { env } = this.api;
    require(body !== null, 'a stream');
    const events = readEvents(body, () => {
      heard();
      this.restartWatchdog();
    });
    try {
      for (;;) {
        const began = env.monotonic();
        const { done, value: event } = await this.watched(events.next());
        if (done) return this.wasHeldBack;
        if (this.isReady && env.monotonic() - began >= NOT_HELD_MS) this.mode.setPolling(false);
        const endsPoll = event.type === 'end' && recordIn(event.data)?.reason === 'poll';
        const isRepeated = event.type === 'ready' && event.data === this.lastReady;
        this.note(event);
        yield endsPoll || isRepeated ? { id: event.id, type: 'message', data: '' } : event;
        if (endsPoll) return true;
      }
    } catch (e) {
      if (this.wasHeldBack) return true;
      throw e;
    } finally {
      await events.return(undefined);
    }
  }

  private note({ id, type, data }: ServerEvent): void {
    if (id) this.cursor = id;
    if (type === 'resync') this.lastReady = undefined;
    if (type === 'ready') [this.isReady, this.lastReady] = [true, data];
  }

  private sendNext(): void {
    this.request.controller.abort();
    this.request = this.send();
  }

  private send(): Request {
    const { api } = this;
    const isPoll = this.mode.isPolling();
    // Only a poll after a `ready` event may wait, since the proxy holds that event back too.
    const isLongPoll = isPoll && this.isReady;
    const query = [
      ...(this.cursor === undefined ? [] : [`after=${this.cursor}`, `max_missed=${MAX_MISSED}`]),
      ...(isPoll ? [`poll=${isLongPoll ? LONG_POLL_SECONDS : 0}`] : []),
    ].join('&');
    const controller = childController(this.signal);
    const init = { signal: controller.signal, headers: { Accept: 'text/event-stream' }, isLongPoll };
    const response = api.request('GET', query ? `/events?${query}` : '/events', '', init, api.knownPeer);
    // Prevents an unhandled rejection, since the caller may fail before it awaits the response.
    response.catch(() => undefined);
    this.isReady = false;
    return { response, controller, isPoll, began: api.env.monotonic() };
  }

  /** Whether the watchdog has aborted the current request. */
  private get wasHeldBack(): boolean {
    return this.request.controller.signal.aborted && !this.signal.aborted;
  }

  /** Waits for a part of a response. The watchdog runs only meanwhile, so that a slow reader does not trigger it. */
  private watched<T>(part: Promise<T>): Promise<T> {
    this.restartWatchdog();
    return part.finally(() => this.cancelWatchdog?.());
  }

  private restartWatchdog(): void {
    this.cancelWatchdog?.();
    if (this.isReady || this.request.isPoll) return;
    this.cancelWatchdog = this.api.env.after(HELD_MS, () => {
      this.mode.setPolling(true);
      this.request.controller.abort();
    });
  }
}
