/** The facade for file attachments: wires up encryption, uploads, downloads and the storage budget. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ChatId, MessageId, NewFile } from '../../../model';
import { Cache } from '../../base/cache';
import type { Cancel } from '../../base/environment';
import { required } from '../../base/errors';
import { filesOf } from '../../protocol/content';
import { type EncryptedFile, type FileItem, MAX_FILE_BYTES } from '../../protocol/files/item';
import { timeOf } from '../../protocol/records';
import { isCleared } from '../../store/chat-state';
import type { Message, Outgoing } from '../../store/documents';
import type { Messages } from '../../store/messages/messages';
import { bytesToSend, filesToSend } from '../../store/messages/outgoing';
import { idOf } from '../../store/messages/stored';
import type { Status } from '../../store/status';
import type { Written } from '../../store/store';
import type { Sealer } from '../../sync/e2ee/sealer';
import type { UploadAgain } from '../../sync/reupload';
import type { Session } from '../../sync/session';
import { Budget } from './budget';
import { Connections } from './connections';
import { Downloads, Unavailable } from './downloads';
import { Encryptor } from './encryptor';
import { FileApi } from './file-api';
import { StoredFiles, nameOf, type Source } from './stored-files';
import { isInterrupted, MessageFile, type Parts } from './message-file';
import { Prefetcher } from './prefetcher';
import { reuploader } from './upload-files';
import { Uploads } from './uploads';
import { sendWithdrawals } from './withdrawals';

/** Above this count, unused file objects are evicted from memory. */
const KEPT_FILES = 2_000;
/** The memory limit for loaded files that have no subscribers. */
const IDLE_BYTES = 64 * 1024 * 1024;
/** While a file is played, the budget is checked this often. */
const TRIM_MS = 5_000;
/** The progress of an upload is shown in this many steps. */
const STEPS = 200;

const partOf = (item: FileItem | undefined, part?: 'thumbnail'): EncryptedFile | undefined =>
  part ? item?.thumbnail : item;

export class Files {
  readonly largest = computed(() => {
    const roster = this.tables.network.get('current')?.roster;
    return Math.min(MAX_FILE_BYTES, (this.status.value.largestFile ?? roster?.settings.largestFile) || Infinity);
  });
  readonly days = computed(() => {
    const settings = this.tables.network.get('current')?.roster?.settings;
    const days = this.status.value.fileDays ?? (settings && (settings.fileDays || settings.messageDays));
    return days === 0 ? Infinity : days;
  });
  readonly budget: Budget;
  readonly api: FileApi;
  readonly uploadAgain: UploadAgain;

  private readonly isLive = computed(() => this.status.value.state === 'live');
  private readonly held: StoredFiles;
  private readonly downloads: Downloads;
  private readonly encryptor: Encryptor;
  private readonly parts: Parts;
  private readonly known = new Map<string, MessageFile>();
  /** The loaded files that have no subscribers, oldest first. */
  private readonly idle = new Set<MessageFile>();
  /** Maps outbox ids to the final ids of sent messages. */
  private readonly sentAs = new Cache<string, MessageId>(KEPT_FILES);
  /** The uploaded bytes of each message in the outbox. */
  private readonly progress = signal<ReadonlyMap<string, number>>(new Map());
  private connections = 0;
  private cancelTrim: Cancel | undefined;

  constructor(
    private readonly session: Session,
    private readonly status: ReadonlySignal<Status>,
    end: AbortSignal,
  ) {
    const { store } = session;
    this.api = new FileApi(session.api, new Connections());
    const held = (this.held = new StoredFiles(store));
    const budget = (this.budget = new Budget(store, held, this.days, () => this.afterDeletion()));
    const downloads = (this.downloads = new Downloads(session, this.api, held, budget, status, end));
    this.uploadAgain = reuploader({ session, api: this.api, held }, end);
    this.encryptor = new Encryptor(session, held, budget);
    this.parts = {
      env: session.env,
      ...{ downloads, held, budget, status, end },
      connections: () => this.connections,
      idle: file => this.keepIdle(file),
      played: source => this.played(source),
    };
    store.tabs.subscribe(({ upload }) => upload && this.showProgress(upload.id, upload.bytes));
    const stops = [
      store.onMessages(written => this.follow(written)),
      this.isLive.subscribe(isLive => isLive && this.resume()),
      this.tables.outgoing.ids.subscribe(() => this.encryptor.forgetDiscarded()),
      () => this.known.forEach(file => file.isLoading && file.stop({ state: 'failed', reason: 'offline' })),
      () => this.cancelTrim?.(),
    ];
    end.addEventListener('abort', () => stops.forEach(stop => stop()));
  }

  private get tables() {
    return this.session.store.tables;
  }

  /** Starts uploading and withdrawing files, which only the leader may do. Returns a stop function. */
  startUploads(sealer: Sealer): () => void {
    const { session, api, held, encryptor, isLive, largest } = this;
    const progress = (id: string, bytes: number): void => {
      if (this.showProgress(id, bytes)) session.store.tabs.broadcast({ upload: { id, bytes } });
    };
    const stops = [
      new Uploads({ session, api, held, encryptor, sealer, isLive, largest, progress }).start(),
      sendWithdrawals(session, api, isLive),
    ];
    return () => stops.forEach(stop => stop());
  }

  /** Starts prefetching and evicting files in the leader tab. Returns a stop function. */
  lead(messages: Messages, isAccepted: (chat: ChatId) => boolean): () => void {
    const { session, held, downloads, budget, isLive } = this;
    const fetched = (chat: ChatId, message: Message): void =>
      this.filesIn(chat, message).forEach(file => session.background(file.refresh()));
    // A message's files start to count against the budget once it is sent.
    const unsent = computed(() => this.tables.outgoing.all().filter(filesToSend).length);
    const stops = [
      new Prefetcher({ session, messages, downloads, held, budget, isLive, isAccepted, fetched }).start(),
      ...[budget.bytes, unsent].map(one => one.subscribe(() => session.background(budget.trim()))),
    ];
    return () => stops.forEach(stop => stop());
  }

  /** Puts a text into the outbox, with its files if it has any. */
  async send(outgoing: Outgoing, files: readonly NewFile[] = []): Promise<void> {
    if (files.length > 0) await this.encryptor.add(outgoing, files, this.largest.peek());
    else await this.tables.outgoing.change(outgoing.id, () => outgoing);
  }

  retry(message: string): Promise<boolean> {
    return this.encryptor.retry(message);
  }

  /** Returns the uploaded bytes of a message's files. Reactive. */
  uploaded(outgoing: Outgoing): number {
    if (outgoing.uploaded) return bytesToSend(outgoing);
    return filesToSend(outgoing) ? (this.progress.value.get(outgoing.id) ?? 0) : 0;
  }

  /** Returns whether the progress has changed enough to be shown. */
  private showProgress(id: string, bytes: number): boolean {
    const [outgoing, all] = [this.tables.outgoing.at(id).peek(), this.progress.peek()];
    if (!outgoing || Math.abs(bytes - (all.get(id) ?? 0)) < bytesToSend(outgoing) / STEPS) return false;
    this.progress.value = new Map([...all].filter(([other]) => this.tables.outgoing.at(other).peek())).set(id, bytes);
    return true;
  }

  /**
   * @param id the message's id in the UI
   * @param stored the message, if the caller has it and it is not in the outbox
   */
  file(chat: ChatId, id: MessageId, index: number, stored: Message | undefined, part?: 'thumbnail'): MessageFile {
    const key = `${chat} ${id} ${index} ${part}`;
    if (stored?.local) this.sentAs.set(stored.local, stored.id);
    if (!this.known.has(key)) {
      if (this.known.size >= KEPT_FILES) this.dropUnused();
      const outgoing = this.tables.outgoing.at(id).peek();
      const { size = 0 } = partOf((stored ? filesOf(stored) : outgoing && filesToSend(outgoing))?.[index], part) ?? {};
      const file = new MessageFile(size, () => this.locate(chat, id, index, part), this.parts);
      this.known.set(key, file);
      this.session.background(file.refresh());
    }
    return required(this.known.get(key), 'file');
  }

  /** Looks up an attachment without caching, so that files of an erased message are never served. */
  private async locate(chat: ChatId, id: MessageId, index: number, part?: 'thumbnail'): Promise<Source | Blob> {
    const outgoing = this.tables.outgoing.at(id).peek();
    if (outgoing) {
      const item = partOf(filesToSend(outgoing)?.[index], part);
      const unencrypted = this.encryptor.blob(id, index, part);
      if (unencrypted) return unencrypted;
      // Another tab is still encrypting the file.
      if (item && !item.id) throw new Unavailable(outgoing.problem ? 'gone' : 'arriving');
      return this.sourceOf(item, { chat, author: this.session.self, time: outgoing.time });
    }
    const message = await this.session.store.db.message(
      this.tables.chat.requiredNumber(chat),
      this.sentAs.get(id) ?? id,
    );
    if (!message || isCleared(this.tables.chat.peekRequired(chat), message)) throw new Unavailable('gone');
    const place = { chat, author: message.author, message: message.id, time: timeOf(message.hlc) };
    return this.sourceOf(partOf(filesOf(message)[index], part), place);
  }

  private sourceOf(item: EncryptedFile | undefined, place: Omit<Source, 'item'>): Source {
    if (!item) throw new Unavailable('gone');
    return { ...place, item };
  }

  private filesIn(chat: ChatId, message: Message): MessageFile[] {
    const prefix = `${chat} ${idOf(message)} `;
    return [...this.known].flatMap(([key, file]) => (key.startsWith(prefix) ? file : []));
  }

  private follow({ chat, added, changed }: Written): void {
    for (const { id, local } of added) if (local) this.sentAs.set(local, id);
    const erased = changed.filter(message => message.erased);
    if (erased.length > 0) this.downloads.forget();
    for (const message of erased)
      for (const file of this.filesIn(chat, message)) file.stop({ state: 'failed', reason: 'gone' });
  }

  /** Resumes the downloads that a lost connection has interrupted. */
  private resume(): void {
    this.connections++;
    for (const file of this.known.values()) if (isInterrupted(file.state.peek())) file.load();
  }

  /** Rechecks the files that the node no longer has, since an import may have restored them. */
  afterImport(): void {
    for (const file of this.known.values()) {
      const state = file.state.peek();
      if (state.state === 'failed' && state.reason === 'gone') file.load();
      else if (state.state === 'absent' && !state.stored) this.session.background(file.refresh());
    }
  }

  private afterDeletion(): void {
    this.downloads.forget();
    for (const file of this.known.values()) {
      const state = file.state.peek();
      if (state.state === 'absent' && state.stored) this.session.background(file.refresh());
    }
  }

  private played(source: Source): void {
    this.cancelTrim ??= this.session.env.after(TRIM_MS, () => {
      this.cancelTrim = undefined;
      this.session.background(this.held.touch(source).then(() => this.budget.trim(nameOf(source))));
    });
  }

  /** Drops the oldest files from memory, but never the one that has just become idle. */
  private keepIdle(latest: MessageFile): void {
    this.idle.delete(latest);
    let bytes = 0;
    for (const file of [...this.idle.add(latest)].reverse()) {
      const state = file.state.peek();
      const isIdle = state.state === 'here' && !file.isWatched;
      if (isIdle && ((bytes += state.file.size) <= IDLE_BYTES || file === latest)) continue;
      this.idle.delete(file);
      if (isIdle) file.cancel();
    }
  }

  private dropUnused(): void {
    for (const [key, file] of [...this.known].slice(0, KEPT_FILES / 2))
      if (!file.isWatched && !file.isLoading) this.known.delete(key);
  }
}
