/** Reads a stream of server-sent events, as {@link fetch} gives it. */
import { readAhead } from '../../../workarounds';
import { fromJson, Malformed } from '../../base/bytes';
import { required } from '../../base/errors';
import { Unreachable } from './api';

export interface ServerEvent {
  /** The cursor after this event. */
  readonly id: string;
  readonly type: string;
  readonly data: string;
}

/** The size limit of an event, which holds at most one record as JSON. */
const MAX_EVENT_CHARS = 1 << 20;

/**
 * Yields an event for each block, and one without data for blocks that only move the cursor. `heard` is called for
 * every chunk, comments included, so that the caller can detect a dead connection.
 */
export async function* readEvents(body: ReadableStream<Uint8Array>, heard: () => void): AsyncGenerator<ServerEvent> {
  const reader = readAhead(body).getReader();
  const decoder = new TextDecoder();
  let rest = '';
  let id = '';
  let type = '';
  // Each line ends with a line feed, so that empty lines count towards the limit too.
  let data = '';
  let changed = false;
  try {
    for (;;) {
      const { done, value } = await reader
        .read()
        .catch(cause => Promise.reject(new Unreachable('broken off', { cause })));
      if (done) return;
      heard();
      const lines = (rest + decoder.decode(value, { stream: true })).split(/\r?\n/);
      rest = required(lines.pop(), 'line');
      if (rest.length + data.length > MAX_EVENT_CHARS) throw new Malformed('an event without end');
      for (const line of lines) {
        if (line === '') {
          if (changed || data.length > 0) yield { id, type: type || 'message', data: data.slice(0, -1) };
          type = '';
          data = '';
          changed = false;
          continue;
        }
        const colon = line.indexOf(':');
        const field = colon < 0 ? line : line.slice(0, colon);
        const content = colon < 0 ? '' : line.slice(colon + 1).replace(/^ /, '');
        if (field === 'data') data += `${content}\n`;
        else if (field === 'event') type = content;
        else if (field === 'id') {
          id = content;
          changed = true;
        }
      }
    }
  } finally {
    reader.cancel().catch(() => undefined);
  }
}

/** Parses an event's data; undefined unless it is a JSON object. */
export function recordIn(data: string): ReturnType<typeof JSON.parse> {
  try {
    return (data && fromJson(data)) || undefined;
  } catch (e) {
    if (e instanceof Malformed) return undefined;
    throw e;
  }
}
