import { computed, signal, type Signal } from '@preact/signals';
import type { Problem, Time } from '../../model';
import { clampDays } from '../base/time';
import type { StorageMonitor } from '../store/storage-monitor';
import { CONNECTING, oneOfEachCode, type Status } from '../store/status';
import type { WriteNotice } from '../store/store';
import type { Tabs } from '../store/tabs';

/** The data of the event `node`. */
export interface WireStatus {
  readonly version?: string;
  readonly catching_up?: boolean;
  readonly message_days?: number;
  readonly file_days?: number;
  readonly largest_file?: number;
  readonly replicated?: readonly Time[];
}

const integer = (value: unknown): number | undefined => (Number.isSafeInteger(value) ? (value as number) : undefined);
const days = (value: unknown): number | undefined => integer(value) && clampDays(value as number);

export const statusOf = (wire: WireStatus): Partial<Status> => ({
  version: /^\d+\.\d+\.\d+(-rc\.\d+)?/.exec(String(wire.version))?.[0],
  catchingUp: wire.catching_up === true,
  messageDays: days(wire.message_days),
  fileDays: days(wire.file_days),
  largestFile: integer(wire.largest_file),
  equal: Array.isArray(wire.replicated) ? wire.replicated.filter(Number.isSafeInteger) : [],
});

/** Collects the status from the parts of the leader tab. Each part has at most one problem at a time. */
export class StatusBoard {
  readonly status: Signal<Status> = signal(CONNECTING);
  readonly isLive = computed(() => this.status.value.state === 'live');
  /**
   * Whether the event stream delivers all new records. The state becomes `live` a little later, when sending works too.
   */
  readonly isListening = signal(false);
  private readonly problems = new Map<string, Problem>();

  constructor(
    private readonly tabs: Tabs<WriteNotice>,
    private readonly room: Pick<StorageMonitor, 'ranOut'>,
  ) {}

  change(status: Partial<Status>): void {
    const next = { ...this.status.peek(), ...status, problems: oneOfEachCode(this.problems.values()) };
    if (JSON.stringify(next) === JSON.stringify(this.status.peek())) return;
    this.status.value = next;
    this.tabs.broadcast({ status: next });
  }

  /** Sets or clears a component's problem. Being offline is reported as the state instead. */
  report(part: 'stream' | 'list' | 'keys' | 'outbox' | 'start' | 'login', problem: Problem | undefined): void {
    if (problem?.code === 'storage_full') this.room.ranOut();
    if (!problem || problem.code === 'storage_full' || problem.code === 'offline') this.problems.delete(part);
    else this.problems.set(part, problem);
    this.change({});
  }
}
