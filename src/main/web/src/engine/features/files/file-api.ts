import type { Address } from '../../../model';
import { concat, Malformed, uint, unhex } from '../../base/bytes';
import { chatContent, pathOf } from '../../protocol/records';
import type { ChatAddress } from '../../store/documents';
import { type Api, hasCode, Unreachable } from '../../sync/node/api';
import type { Connections } from './connections';

/** The request timeout, which suffices for four concurrent pieces at 100 kbit/s. */
const TIMEOUT_MS = 120_000;

/** The priority and abort signal of a file request. */
export interface Transfer {
  readonly isUrgent: boolean;
  readonly signal: AbortSignal;
}

/** The parts of a file that the node does not have yet. */
export interface MissingPieces {
  readonly list: boolean;
  piece(index: number): boolean;
}

export const EVERYTHING: MissingPieces = { list: true, piece: () => true };

export const filePath = (author: Address, id: string): string => `/files/${author}/${id}`;

export class FileApi {
  constructor(
    private readonly api: Api,
    private readonly connections: Connections,
  ) {}

  /** Sends the record of one of the user's files. The size 0 withdraws the file. */
  async record(chat: ChatAddress, id: string, size: number): Promise<void> {
    const content = concat(chatContent({ ...chat, chat_id: chat.id }), unhex(id), uint(size, 8));
    await this.api.write(
      await this.api.prepare('POST', `${pathOf(chat)}/files`, { file_id: id, size }, 'file', content),
    );
  }

  /** Queries which parts of a file the node is missing; undefined if it has no file record. */
  async lacking(path: string): Promise<MissingPieces | undefined> {
    try {
      const { has_list, missing } = await this.api.get<{ has_list: boolean; missing: [number, number][] }>(path);
      return { list: !has_list, piece: index => missing.some(([from, to]) => from <= index && index < to) };
    } catch (e) {
      if (hasCode(e, 'no_file')) return undefined;
      throw e;
    }
  }

  /** Uploads a piece or the list of piece hashes. `id` is the hash of the bytes. */
  async put(path: string, bytes: Uint8Array, id: Uint8Array, transfer: Transfer): Promise<void> {
    await this.timed(transfer, bytes.length, signal =>
      this.api.request('PUT', path, { bytes, digest: id }, { signal, priority: 'low' }),
    );
  }

  /** Downloads a piece or the list of piece hashes. Throws {@link Malformed} unless it has exactly this length. */
  get(path: string, length: number, transfer: Transfer): Promise<Uint8Array> {
    return this.timed(transfer, length, async signal => {
      const reader = (await this.api.request('GET', path, '', { signal, priority: 'low' })).body?.getReader();
      const bytes = new Uint8Array(length);
      let received = 0;
      while (reader) {
        const { value } = await reader.read().catch(cause => Promise.reject(new Unreachable('broken off', { cause })));
        if (!value) break;
        if (received + value.length > length) {
          reader.cancel().catch(() => undefined);
          throw new Malformed('too long');
        }
        bytes.set(value, received);
        received += value.length;
      }
      if (received < length) throw new Malformed('too short');
      return bytes;
    });
  }

  private timed<T>(
    { isUrgent, signal }: Transfer,
    bytes: number,
    request: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    return this.connections.use(isUrgent, bytes, async () => {
      signal.throwIfAborted();
      const timeout = new AbortController();
      const abort = (): void => timeout.abort();
      const cancelTimer = this.api.env.after(TIMEOUT_MS, abort);
      signal.addEventListener('abort', abort);
      try {
        return await request(timeout.signal);
      } finally {
        cancelTimer();
        signal.removeEventListener('abort', abort);
      }
    });
  }
}
