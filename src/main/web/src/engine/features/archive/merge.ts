/** Merges records into the database within one transaction, so that a failure changes nothing. */
import type { Address, ChatId } from '../../../model';
import { equal, unhex } from '../../base/bytes';
import { required } from '../../base/errors';
import { DAY } from '../../base/time';
import { filesOf } from '../../protocol/content';
import { encryptedFiles, storedFileName } from '../../protocol/files/item';
import { idInList, idOfBytes, recordSize } from '../../protocol/files/pieces';
import type { GroupState } from '../../protocol/group';
import { laterHlc, timeOf } from '../../protocol/records';
import { resolve } from '../../protocol/rules/resolve';
import { decodeEntries, idOf, Kind, MAX_AHEAD_MS } from '../../protocol/shared-entries';
import { require } from '../../protocol/wire';
import { withCovered } from '../../store/coverage';
import { changeDocument, type Edit, type Found } from '../../store/database';
import type { DocumentType, Message } from '../../store/documents';
import { withLoggedOps } from '../../store/group-log';
import { LIST } from '../../store/files';
import { factsOf } from '../../store/messages/facts';
import { Update } from '../../store/messages/update';
import { Rows } from '../../store/rows';
import type { Write } from '../../store/schema';
import type { Store, Written } from '../../store/store';
import { newChat, withReadings } from '../../sync/chats';
import { readersId, withKeys } from '../../sync/e2ee/key-store';
import { newPerson, withIdentity } from '../../sync/people';
import { merged } from '../devices/device-map';
import { addPiece } from '../files/stored-files';
import type { ArchivedChat, ArchivedKey, ArchiveRecord, Piece } from './records';

/** How long an edit, reaction or other change is kept if its target is not in the archive. */
const WAITING_MS = 31 * DAY;

export class Merge {
  private readonly changed = new Map<DocumentType, Map<string, Found<DocumentType> | undefined>>();
  private readonly states = new Map<ChatId, GroupState | undefined>();

  constructor(
    private readonly store: Store,
    private readonly write: Write,
    private readonly self: Address,
    private readonly onWritten?: (written: Written) => void,
  ) {}

  async addAll(records: AsyncIterator<ArchiveRecord>): Promise<void> {
    for (;;) {
      const { value, done } = await this.keepingOpen(records.next());
      if (done) return;
      await this.add(value);
    }
  }

  /** Keeps the IndexedDB transaction alive during `work`. It would auto-commit as soon as no request is pending. */
  private async keepingOpen<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    do await this.write.tx.objectStore('lock').getKey('');
    while (!isSettled);
    return work;
  }

  async change<T extends DocumentType>(type: T, id: string, edit: Edit<T>): Promise<Found<T> | undefined> {
    const found = await changeDocument(this.write, type, id, edit);
    this.changed.set(type, (this.changed.get(type) ?? new Map()).set(id, found));
    return found;
  }

  /** Notifies all tabs of the changed documents. Call it after the commit. */
  publish(): void {
    this.changed.forEach((documents, type) => this.store.tables[type].publish(documents as never));
  }

  async add(record: ArchiveRecord): Promise<unknown> {
    switch (record.type) {
      case 'account':
        return this.change('coverage', 'current', old => withCovered(old, record.covered ?? [], this.store.env.now()));
      case 'map':
        for (const entry of decodeEntries(record.entries))
          if (entry.kind !== Kind.device && entry.time <= this.store.env.now() + MAX_AHEAD_MS)
            await this.change('entry', idOf(entry), old => merged(old, entry, 0));
        return undefined;
      case 'people':
        for (const one of record.people)
          await this.change('person', one.address, (old = newPerson(one.address)) => ({
            ...withIdentity(old, one, this.store.env.now()),
            asked: old.asked,
          }));
        return undefined;
      case 'chat':
        return this.addChat(record);
      case 'ops':
        this.states.delete(record.chat);
        return this.change('group', record.chat, (old = { ops: [], cursor: '', withheld: false }) => {
          const ids = new Set(old.ops.map(op => op.op_id));
          const ops = [...old.ops, ...record.ops.filter(op => !ids.has(op.op_id) && ids.add(op.op_id))];
          const now = this.store.env.now();
          // If the group has no log yet, the archive's ops count as its initial download.
          return old.log && ops.length > old.ops.length
            ? withLoggedOps(record.chat, old, ops, now, now)
            : { ...old, ops };
        });
      case 'keys':
        return this.addKeys(record.chat, record.keys);
      case 'messages':
        return this.addMessages(record.chat, record.messages);
      case 'piece':
        return this.addPiece(record);
    }
  }

  private async addChat(record: ArchivedChat): Promise<void> {
    const { id, kind, peer, accepted, position, reads, unsent } = record;
    const readings = Object.entries(reads).map(([user, { position, time }]) => [user, { position, ts: time }] as const);
    await this.change('chat', id, old => {
      const chat = old ?? { ...newChat(id, { kind, peer }, this.store.env.now()), accepted, position };
      const draft = unsent && !chat.draft && { draft: unsent.text, draftMentions: unsent.mentions };
      return withReadings({ ...chat, ...draft, position: laterHlc(chat.position, position) }, new Map(readings));
    });
  }

  private async addKeys(chat: ChatId, keys: readonly ArchivedKey[]): Promise<void> {
    await this.change('keys', chat, (old = []) =>
      withKeys(
        old,
        keys.map(({ readers: _, ...key }) => key),
      ),
    );
    for (const { id, readers } of keys)
      if (readers)
        await this.change('keyReaders', readersId(chat, id), (old = []) => [...new Set([...old, ...readers])]);
  }

  private numberOf(chat: ChatId): number | undefined {
    return this.changed.get('chat')?.get(chat)?.number ?? this.store.tables.chat.numberOf(chat);
  }

  private async stateOf(id: ChatId): Promise<GroupState | undefined> {
    if (!this.states.has(id)) {
      const group = await changeDocument(this.write, 'group', id, old => old);
      this.states.set(id, group && resolve(group.value.ops));
    }
    return this.states.get(id);
  }

  private async addMessages(id: ChatId, messages: readonly Message[]): Promise<void> {
    const number = this.numberOf(id);
    require(number !== undefined, 'a record before its chat');
    const rows = new Rows(this.write, number);
    const [before, now] = [await rows.chat(), this.store.env.now()];
    const facts = factsOf({ self: this.self, store: this.store }, before, await this.stateOf(id));
    const update = new Update(this.store.env, rows, before, facts, now, WAITING_MS);
    await update.add(messages);
    for (const message of messages) if (message.erased) await update.erase(message.id, message.erased);
    update.rederive();
    const written = await update.finish();
    this.onWritten?.(written);
    await this.change('chat', id, () => update.chat);
  }

  private async addPiece({ chat, message: id, file, index, bytes }: Piece): Promise<void> {
    const { tx } = this.write;
    const number = this.numberOf(chat);
    require(number !== undefined, 'a record before its chat');
    const message = await new Rows(this.write, number).get(id);
    const item = message && encryptedFiles(filesOf(message)).find(one => one.id === file);
    if (!item) return;
    const name = storedFileName({ chat, author: message.author }, item);
    const known = await tx.objectStore('held').index('name').get(name);
    const list = known && (await tx.objectStore('pieces').get([required(known.number, 'number'), LIST]));
    const hash = index === LIST ? unhex(file) : list && idInList(list, index);
    require(hash !== undefined && equal(idOfBytes(bytes), hash), 'a piece');
    const time = timeOf(message.hlc);
    const fresh = { name, chat: number, size: recordSize(item.size), bytes: 0, time, used: time, wasOpened: true };
    await addPiece(this.write, known ?? fresh, index, bytes);
  }
}
