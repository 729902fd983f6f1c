/** The key with which the readers of a chat encrypt their messages. */
import type { ChatId, Time } from '../../../model';
import { concat, hex, Reader, uint, unhex } from '../../base/bytes';
import { LATEST } from '../records';
import { derive } from './keys';

export const KEY_BYTES = 73;

const EMPTY = new Uint8Array();

export interface ChatKey {
  /** All 73 bytes: `state[32] || u64 made || u8 shared || random[32]`. */
  readonly bytes: Uint8Array;
  /** The hash of the membership for which the key was created, in hex. */
  readonly state: string;
  readonly made: Time;
  /** Whether later members may receive the key. */
  readonly shared: boolean;
}

export const newKey = (state: string, made: Time, shared: boolean, random: Uint8Array): ChatKey => ({
  bytes: concat(unhex(state), uint(made, 8), uint(Number(shared), 1), random),
  state,
  made,
  shared,
});

/** Parses a chat key; undefined if it is malformed. */
export function parseKey(bytes: Uint8Array): ChatKey | undefined {
  if (bytes.length !== KEY_BYTES) return undefined;
  const reader = new Reader(bytes);
  const [state, high, made, shared] = [hex(reader.take(32)), reader.uint(2), reader.uint(6), reader.uint(1)];
  return high > 0 || made > LATEST || shared > 1 ? undefined : { bytes, state, made, shared: shared === 1 };
}

/** The id by which messages and key requests reference a chat key. It is bound to the chat. */
export const keyId = ({ bytes }: ChatKey, chat: ChatId): string => hex(derive(EMPTY, bytes, 'id', [unhex(chat)], 32));

/** The key of the user's own dialog. It needs no grant. */
export const selfKey = (secret: Uint8Array): ChatKey =>
  newKey('00'.repeat(32), 0, false, derive(EMPTY, secret, 'self', [], 32));
