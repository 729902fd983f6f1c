/**
 * The unexpected errors that "Copy diagnostics" lists. An error's message may quote a text, a name or a key, so only a
 * standard type and positions in the client's own scripts are kept.
 */
import type { Time } from './model';

const MAX_ERRORS = 20;
const MAX_FRAMES = 12;

const TYPES = [TypeError, RangeError, SyntaxError, ReferenceError, URIError, AggregateError, Error];

/** Matches a stack frame in one of the built scripts. The capture groups are the file, and the line with the column. */
const FRAME = /^[^?#]*\/(worker\.js|[a-z]+-[A-Z2-7]{8}\.js)(?:[?#]\S*?)?(:\d+:\d+)\)?$/;

export interface ErrorSummary {
  readonly type: string;
  /** The stack frames, as `file:line:column`. */
  readonly frames: readonly string[];
}

interface Entry extends ErrorSummary {
  /** The time of the last occurrence. */
  readonly time: string;
  readonly count: number;
}

export function summaryOf(error: unknown): ErrorSummary {
  if (!(error instanceof Error)) return { type: typeof error, frames: [] };
  const isOfBrowser = error instanceof DOMException && /^[A-Za-z]+Error$/.test(error.name);
  const frames = stackWithoutMessage(error)
    .split('\n')
    .flatMap(line => FRAME.exec(line)?.slice(1).join('') ?? []);
  return {
    type: isOfBrowser ? error.name : TYPES.find(type => error instanceof type)!.name,
    frames: frames.slice(0, MAX_FRAMES),
  };
}

/**
 * Strips the error message, which Chromium puts first and whose lines may imitate frames. Returns an empty string if
 * the end of the message is uncertain.
 */
function stackWithoutMessage({ stack = '', message }: Error): string {
  const prefix = /^.*?: /.exec(stack)?.[0];
  if (!prefix) return stack;
  const header = `${prefix}${message}\n`;
  return stack.startsWith(header) ? stack.slice(header.length) : '';
}

/** A bounded log that counts equal errors, with LRU eviction. */
export class ErrorLog {
  private readonly entries = new Map<string, Entry>();

  add({ type, frames }: ErrorSummary, now: Time): void {
    const key = [type, ...frames].join();
    const count = 1 + (this.entries.get(key)?.count ?? 0);
    this.entries.delete(key);
    this.entries.set(key, { time: new Date(now).toISOString(), count, type, frames });
    if (this.entries.size > MAX_ERRORS) this.entries.delete(this.entries.keys().next().value!);
  }

  list(): Entry[] {
    return [...this.entries.values()];
  }
}
