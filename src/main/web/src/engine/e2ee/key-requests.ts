/** Tracks requests for the keys of earlier messages. */
import type { Address } from '../../model';
import { Malformed, unbase64 } from '../bytes';
import { ASKS_FOR_KEYS, GIVES_KEYS, parsePeriod } from './key-messages';
import type { Chat, KeyRequest, Message } from '../store/documents';

/** The maximum number of open requests in one chat. */
const MAX_REQUESTS = 16;

/** The requests that are still open after these messages. */
export function requestsAfter(
  messages: readonly Message[],
  { asking = [], peer }: Chat,
  self: Address,
): readonly KeyRequest[] {
  let open = asking;
  for (const { author, type, control, closed, readers = [peer] } of messages) {
    if (closed) continue;
    if (type === ASKS_FOR_KEYS && author !== self) open = withRequest(open, author, control);
    if (type === GIVES_KEYS && author === self) open = open.filter(({ by }) => !readers.includes(by));
  }
  return open;
}

function withRequest(open: readonly KeyRequest[], by: Address, control: string): readonly KeyRequest[] {
  try {
    const request = { by, ...parsePeriod(unbase64(control)) };
    return [...open.filter(one => one.by !== by), request].slice(-MAX_REQUESTS);
  } catch (e) {
    if (!(e instanceof Malformed)) throw e;
    return open;
  }
}
