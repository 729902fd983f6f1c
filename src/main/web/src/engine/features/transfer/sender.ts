/**
 * The sending side of a history transfer. It does not wait for the receiver, since a phone runs only one tab at a time.
 */
import { concat } from '../../base/bytes';
import { required } from '../../base/errors';
import type { TransferCursor } from '../../store/documents';
import { hasCode } from '../../sync/node/api';
import { encodeRecord } from '../archive/records';
import { estimateBytes, recordsFrom } from './contents';
import { fileIds, MAX_PART_FILES, PART_BYTES, sealFiles, upload, withdraw } from './parts';
import { Side } from './side';

/** The send window: the maximum number of unacknowledged parts on the nodes. */
const MAX_WAITING_PARTS = 256;

interface Queued {
  readonly bytes: Uint8Array;
  readonly cursor: TransferCursor | undefined;
}

export class Sender extends Side {
  private records: ReturnType<typeof recordsFrom> | undefined;
  /** The records that are read and not yet sent. */
  private queue: Queued[] = [];
  private estimate: number | undefined;
  private announced = 0;
  /** The part size and the send window shrink when the node is out of space. */
  private partBytes = PART_BYTES;
  private window = MAX_WAITING_PARTS;

  protected async filesLeft(): Promise<readonly string[]> {
    const { parts = [], uploading = [] } = this.state;
    return [...fileIds(parts), ...uploading];
  }

  protected async advance(signal: AbortSignal): Promise<boolean> {
    await this.dropUnfinished();
    const { count, parts = [], share } = this.state;
    if (this.announced < count && parts.length > 0) await this.notes.send({ count, part: parts.at(-1) });
    this.announced = count;

    const notes = await this.notes.since(count);
    const last = notes.find(({ end }) => end);
    if (last?.end) return this.end(last.end, last.time);
    const stored = Math.max(0, ...notes.map(note => note.count - (count - parts.length)));
    if (stored > 0 && parts.length > 0) {
      await withdraw(this.parts, fileIds(parts.slice(0, stored)));
      await this.change({
        parts: parts.slice(stored),
        storedShare: parts[stored - 1]?.share,
        active: this.parts.session.env.now(),
      });
      return true;
    }
    return share < 1 && parts.length < this.window && this.sendPart(signal);
  }

  private async dropUnfinished(): Promise<void> {
    const { uploading } = this.state;
    if (!uploading) return;
    await withdraw(this.parts, uploading);
    await this.change({ uploading: undefined });
  }

  private async sendPart(signal: AbortSignal): Promise<boolean> {
    // Wait for pending file withdrawals, which free space on the node.
    if (this.window < MAX_WAITING_PARTS && this.tables.withdrawal.ids.peek().length > 0) return false;
    const largest = (await this.parts.session.api.node(true)).largest_file || PART_BYTES;
    const taken = await this.nextRecords(Math.min(this.partBytes, largest));
    const content = concat(...taken.map(({ bytes }) => bytes));
    if (content.length > MAX_PART_FILES * largest) return this.end('no_space');
    this.estimate ??= await estimateBytes(this.parts);
    const sealed = sealFiles(this.parts, content, largest);
    const files = sealed.map(({ file }) => file);
    await this.change({ uploading: files.map(({ id }) => id) });
    try {
      for (const one of sealed) await upload(this.parts, one, signal);
    } catch (e) {
      if (hasCode(e, 'quota_exceeded', 'disk_low')) return this.reduceStorageUse(taken.length, content.length);
      throw e;
    }
    const { count, parts = [], bytes: before = 0 } = this.state;
    const [next, bytes] = [this.queue[taken.length], before + content.length];
    const share = next ? Math.min(0.99, bytes / this.estimate) : 1;
    const progress = { count: count + 1, share, bytes, cursor: next?.cursor, active: this.parts.session.env.now() };
    await this.change({ ...progress, parts: [...parts, { files, share }], uploading: undefined });
    this.queue.splice(0, taken.length);
    return true;
  }

  /** Shrinks the send window first, and then the part size. Gives up if not even one record fits. */
  private async reduceStorageUse(records: number, bytes: number): Promise<true> {
    const { parts = [] } = this.state;
    if (this.window > 1) this.window = Math.max(1, parts.length);
    else if (records > 1) this.partBytes = bytes / 2;
    else await this.end('no_space');
    return true;
  }

  /**
   * Returns the next records up to a size, but at least one. It reads one ahead, so that the last part can be
   * recognized.
   */
  private async nextRecords(limit: number): Promise<Queued[]> {
    for (let count = 0, size = 0; ; count++) {
      if (count === this.queue.length && !(await this.readRecord())) return [...this.queue];
      size += required(this.queue[count], 'record').bytes.length;
      if (count > 0 && size > limit) return this.queue.slice(0, count);
    }
  }

  private async readRecord(): Promise<boolean> {
    try {
      const { value, done } = await (this.records ??= recordsFrom(this.parts, this.state)).next();
      if (!done) this.queue.push({ bytes: encodeRecord(value.record), cursor: value.cursor });
      return !done;
    } catch (e) {
      // Discard the generator, which after a failure would look exhausted.
      [this.records, this.queue] = [undefined, []];
      throw e;
    }
  }
}
