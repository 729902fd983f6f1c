/**
 * The receiving side of a history transfer. It stores the parts in order, one transaction each, while the device stays
 * usable.
 */
import { Malformed } from '../../base/bytes';
import { require } from '../../protocol/wire';
import type { Part } from '../../store/documents';
import type { Written } from '../../store/store';
import { hasCode } from '../../sync/node/api';
import { Merge } from '../archive/merge';
import { type ArchiveRecord, decodeRecords } from '../archive/records';
import type { Note } from './notes';
import { download, fileIds, isPart, ownDialog } from './parts';
import { Side } from './side';

export class Receiver extends Side {
  private known: readonly Note[] = [];
  private confirmed = 0;
  /** The next downloaded part, which stays in memory while the browser's storage is full. */
  private content: Uint8Array[] | undefined;

  protected async filesLeft(): Promise<readonly string[]> {
    const { count } = this.state;
    const notes = await this.notes.since(count);
    return fileIds(notes.flatMap(note => (note.count > count && isPart(note.part) ? note.part : [])));
  }

  protected async advance(signal: AbortSignal): Promise<boolean> {
    const { count, share } = this.state;
    if (share === 1) return this.end('done');
    if (this.confirmed < count) await this.notes.send({ count });
    this.confirmed = count;

    const next = () => this.known.find(note => note.part && note.count === count + 1)?.part;
    if (!next()) this.known = await this.notes.since(count);
    const [part, last] = [next(), this.known.find(({ end }) => end)];
    if (last?.end) return this.end(last.end);
    if (!part) return false;
    try {
      require(isPart(part), 'a part');
      await this.store(part, (this.content ??= await download(this.parts, part, signal)));
      this.content = undefined;
      return true;
    } catch (e) {
      if (e instanceof Malformed) return this.end('damaged');
      // The files are still on their way to this node, or the old device has stopped.
      if (!hasCode(e, 'no_file', 'piece_missing')) throw e;
      this.known = [];
      return false;
    }
  }

  private async store(part: Part, content: readonly Uint8Array[]): Promise<void> {
    const { store, self, background } = this.parts.session;
    const records: ArchiveRecord[] = [];
    for await (const record of decodeRecords(content)) records.push(record);
    const progress = { count: this.state.count + 1, share: part.share, active: this.parts.session.env.now() };
    await this.parts.map();
    const { merged, written } = await store.db.write(async write => {
      const written: Written[] = [];
      const merge = new Merge(store, write, self, one => written.push(one));
      for (const record of records)
        await merge.add(record).catch(e => {
          // The file's hash list may have been evicted since the previous part.
          if (record.type !== 'piece' || !(e instanceof Malformed)) throw e;
        });
      for (const id of fileIds([part])) await merge.change('withdrawal', id, () => ownDialog(self));
      await merge.change('transfer', this.id, old => old && { ...old, ...progress });
      return { merged: merge, written };
    });
    merged.publish();
    written.forEach(one => store.publish(one));
    if (records.some(({ type }) => type === 'piece')) this.parts.files.afterImport();
    for (const id of new Set(records.flatMap(record => (record.type === 'ops' ? record.chat : []))))
      background(this.parts.chats.group(id));
  }
}
