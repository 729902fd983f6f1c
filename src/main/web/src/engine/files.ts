/** Sends and fetches files. This module is loaded lazily. */
import { sha256 } from '@noble/hashes/sha2.js';
import { type FileState, type NewFile, Refusal, type Time } from '../model';
import { formatOf } from '../file-format';
import { pictureIn } from '../picture';
import { ApiError, Unreachable } from './node/api';
import { base64, hex, random, unhex } from './bytes';
import { type FileItem, fileName, PART, PART_BYTES, partsOf } from './content';
import { openPart, sealPart } from './e2ee/parts';
import { messageContent, pathOf } from './records';
import type { Session } from './session';
import type { Chat, OutgoingFile } from './store/documents';
import { controlOf, type WireMessage } from './wire';

const MINUTE = 60_000;
/** The parts are signed at most this long before the message, so that readers find them. */
const TOGETHER_MS = 60 * MINUTE;
/** The largest difference between a message's stamp and its signed time. */
const STAMP_ERROR_MS = 40_000;
/** Limits the search, since parts of other files from the same period may be in between. */
const MAX_PAGES = 64;
/** Nodes may get the parts later than the message. */
const LATE_MS = 10 * MINUTE;
const MAX_WAIT_MS = 30_000;

/** Stores a file on this device, and creates its key. */
export async function keepFile({ store }: Session, { name, blob, width, height }: NewFile): Promise<OutgoingFile> {
  const bytes = new Uint8Array(await blob.arrayBuffer());
  const hash = hex(sha256(bytes));
  await store.db.addFile(hash, bytes);
  return { key: hex(random(32)), hash, size: bytes.length, since: 0, width, height, name: fileName(name), sent: 0 };
}

/** Sends the remaining parts of a file. Resolves to the file item for its message. */
export async function sendParts(
  { api, store, self }: Session,
  chat: Chat,
  outgoing: string,
  begun: OutgoingFile,
): Promise<FileItem> {
  const bytes = await store.db.file(begun.hash);
  if (!bytes) throw new Error('the browser has deleted the file');
  let file = Date.now() - begun.since > TOGETHER_MS ? { ...begun, sent: 0 } : begun;
  while (file.sent < partsOf(file)) {
    const control = sealPart(unhex(file.key), { chat: chat.id, author: self }, bytes, file.sent);
    const message = { msg_type: PART, text: '', control };
    const content = messageContent({ ...message, chat_id: chat.id, kind: chat.kind, peer: chat.peer });
    const write = await api.prepare(
      'POST',
      `${pathOf(chat)}/control`,
      { msg_type: PART, control: base64(control) },
      'message',
      content,
    );
    await api.write(write);
    file = { ...file, since: file.sent === 0 ? write.ts : file.since, sent: file.sent + 1 };
    // The user may have deleted the message meanwhile.
    if (!(await store.tables.outgoing.change(outgoing, old => old && { ...old, file }))) break;
  }
  return file;
}

/** The data needed to find a file's parts. */
export interface Source {
  readonly chat: Chat;
  /** The author and signed time of the message with the file. */
  readonly author: string;
  readonly ts: Time;
  readonly file: FileItem;
}

interface Found {
  readonly parts: number;
  readonly bytes: Uint8Array | undefined;
}

/** Fetches the parts that the node has. */
async function fetchParts({ api }: Session, { chat, author, ts, file }: Source): Promise<Found> {
  const key = unhex(file.key);
  const bytes = new Uint8Array(file.size);
  const missing = new Set(Array.from({ length: partsOf(file) }, (_, number) => number));
  const period = `from_ts=${Math.max(0, file.since - STAMP_ERROR_MS)}&to_ts=${ts + STAMP_ERROR_MS}`;
  let next: string | null = '';
  for (let pages = 0; next !== null && missing.size > 0 && pages < MAX_PAGES; pages++) {
    const path = `${pathOf(chat)}/messages?only=parts&order=asc&limit=500&${period}${next && `&after=${next}`}`;
    const page: { messages: readonly WireMessage[]; next: string | null } = await api.get(path);
    for (const wire of page.messages) {
      // The hash of the whole file is signed, so the signatures of its parts need no check.
      const part = wire.author === author ? openPart(key, { chat: chat.id, author }, controlOf(wire)) : undefined;
      if (part && missing.delete(part.number)) {
        const from = part.number * PART_BYTES;
        bytes.set(part.bytes.subarray(0, Math.min(PART_BYTES, file.size - from)), from);
      }
    }
    next = page.next;
  }
  return { parts: partsOf(file) - missing.size, bytes: missing.size === 0 ? bytes : undefined };
}

/** A file is shown only if its header says that it is a picture; other files can only be saved. */
function loadedState(bytes: Uint8Array): FileState {
  const picture = pictureIn(bytes);
  const file = new Blob([bytes as Uint8Array<ArrayBuffer>], { type: picture?.type ?? 'application/octet-stream' });
  return { state: 'here', file, format: formatOf(bytes) };
}

/** Runs downloads one at a time, in LIFO order: the file requested last is the one on the screen. */
class DownloadQueue {
  private readonly waiting: (() => void)[] = [];
  private busy = false;

  async take<T>(work: () => Promise<T>): Promise<T> {
    if (this.busy) await new Promise<void>(resolve => this.waiting.push(resolve));
    this.busy = true;
    try {
      return await work();
    } finally {
      const next = this.waiting.pop();
      if (next) next();
      else this.busy = false;
    }
  }
}

const downloadQueue = new DownloadQueue();

/** Loads a file from this device or from the node. `show` gets each state, including the final one. */
export async function loadFile(
  session: Session,
  source: Source,
  show: (state: FileState) => void,
  isWanted: () => boolean,
): Promise<void> {
  const { hash } = source.file;
  const kept = await session.store.db.file(hash);
  if (kept) return show(loadedState(kept));
  for (let wait = 1_000; isWanted(); wait = Math.min(2 * wait, MAX_WAIT_MS)) {
    try {
      const { parts, bytes } = await downloadQueue.take(() => fetchParts(session, source));
      if (bytes) {
        if (hex(sha256(bytes)) !== hash) return show({ state: 'failed', reason: 'damaged' });
        // The file is shown even if the disk is full.
        await session.store.db.addFile(hash, bytes, true).catch(() => undefined);
        return show(loadedState(bytes));
      }
      if (Date.now() - source.ts > LATE_MS) return show({ state: 'failed', reason: 'gone' });
      show({ state: 'arriving', done: parts, of: partsOf(source.file) });
    } catch (e) {
      if (!(e instanceof Unreachable || e instanceof ApiError || e instanceof Refusal)) throw e;
      return show({ state: 'failed', reason: 'offline' });
    }
    await new Promise(resolve => setTimeout(resolve, wait));
  }
}
