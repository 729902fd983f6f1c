/** Schedules a job per chat. Runs for one chat never overlap, and a failure in one chat does not block the others. */
import { computed } from '@preact/signals';
import type { ChatId } from '../../model';
import type { Cancel } from '../base/environment';
import { isTemporary } from './node/problems';
import type { Session } from './session';

const RETRY_MS = 15_000;

export class ChatJobs {
  /** For each running job, whether it must run again. */
  private readonly running = new Map<ChatId, boolean>();
  private readonly timers = new Map<ChatId, Cancel>();

  /** @param job may return the milliseconds after which it wants to run again */
  constructor(
    private readonly session: Session,
    private readonly end: AbortSignal,
    private readonly job: (chat: ChatId) => Promise<number | undefined>,
  ) {
    end.addEventListener('abort', () => this.timers.forEach(cancel => cancel()));
  }

  run(chat: ChatId): void {
    if (this.end.aborted) return;
    const isRunning = this.running.has(chat);
    this.running.set(chat, isRunning);
    if (!isRunning) this.session.background(this.runOnce(chat));
  }

  /**
   * Runs the job of a chat whenever its version changes. Returns a stop function.
   * @param versionOf is reactive, and returns undefined while the job must not run
   */
  watch(versionOf: (chat: ChatId) => string | undefined): () => void {
    const { ids } = this.session.store.tables.chat;
    let known = new Map<ChatId, string | undefined>();
    return computed(() => new Map(ids.value.map(id => [id, versionOf(id)]))).subscribe(versions => {
      for (const [id, version] of versions) if (version !== undefined && version !== known.get(id)) this.run(id);
      known = versions;
    });
  }

  private async runOnce(chat: ChatId): Promise<void> {
    this.timers.get(chat)?.();
    let pause: number | undefined;
    try {
      // Start asynchronously, so that an effect that scheduled this run does not subscribe to the signals that the job
      // reads.
      pause = await Promise.resolve(chat).then(this.job);
    } catch (e) {
      if (isTemporary(e)) pause = RETRY_MS;
      throw e;
    } finally {
      const isDueAgain = this.running.get(chat);
      this.running.delete(chat);
      if (isDueAgain) this.run(chat);
      else if (pause !== undefined && !this.end.aborted)
        this.timers.set(
          chat,
          this.session.env.after(pause, () => this.run(chat)),
        );
    }
  }
}
