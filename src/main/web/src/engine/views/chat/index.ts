import { computed, signal } from '@preact/signals';
import type {
  Answer,
  Chat,
  ChatFile,
  ChatId,
  Copies,
  Draft,
  Message,
  MessageId,
  Problem,
  QuoteOutcome,
  ReportOptions,
  Restorable,
  SearchFilter,
  Time,
  Written,
} from '../../../model';
import { chatFeatures } from '../../../registry/engine';
import type { FoundMessage } from '../../features/feature';
import { utf8 } from '../../base/bytes';
import { MAX_TEXT } from '../../protocol/content';
import type { Listed } from '../attachments';
import { Window } from '../window';
import { Changes } from './changes';
import { Gallery } from './gallery';
import { Quotes } from './quotes';
import { ReadPosition } from './read-position';
import { Receipts } from './receipts';
import { ChatScope, type Parts } from './scope';
import { Sender } from './sender';
import { Timeline } from './timeline';

/** The open chat: a facade over the classes in this folder, which hold its state. */
export class ChatView implements Chat {
  readonly conversation: Chat['conversation'];
  readonly messages: Chat['messages'];
  readonly members: Chat['members'];
  readonly description: Chat['description'];
  readonly departed: Chat['departed'];
  readonly replacements: Chat['replacements'];
  readonly withoutAdmin: Chat['withoutAdmin'];
  readonly housekeeping: Chat['housekeeping'];
  readonly found: Chat['found'];
  readonly earlier: Chat['earlier'];
  readonly later: Chat['later'];
  readonly unseen: Chat['unseen'];
  readonly refused: Chat['refused'];
  readonly features: Chat['features'];
  readonly draft = computed(() => this.parts.drafts.of(this.id));
  readonly typing = computed(() =>
    this.parts.typing.in(this.id).value.map(address => this.parts.people.at(address).value),
  );

  private readonly window: Window;
  private readonly timeline: Timeline;
  private readonly quotes: Quotes;
  private readonly receipts: Receipts;
  private readonly gallery: Gallery;
  private readonly readPosition: ReadPosition;
  private readonly sender: Sender;
  private readonly changes: Changes;
  private readonly stopFollowing: () => void;

  constructor(
    readonly id: ChatId,
    protected readonly parts: Parts,
  ) {
    this.window = new Window(parts.session, parts.history, id, messages => this.readPosition.appended(messages));
    const scope = new ChatScope(id, this.window, this, parts);
    this.quotes = new Quotes(scope, parts);
    this.receipts = new Receipts(scope, parts);
    this.gallery = new Gallery(scope, parts);
    this.readPosition = new ReadPosition(scope, parts);
    this.sender = new Sender(scope, parts);
    this.changes = new Changes(scope, parts);
    this.timeline = new Timeline(scope, parts, this.quotes, this.receipts);
    this.stopFollowing = parts.session.store.onMessages(written => {
      if (written.chat !== id) return;
      this.quotes.follow(written);
      this.gallery.follow(written);
    });

    this.features = chatFeatures({ ...parts, id, quotes: this.quotes, find: message => this.find(message) });
    this.messages = this.timeline.messages;
    this.unseen = this.readPosition.unseen;
    this.refused = this.sender.refused;
    this.conversation = parts.conversation;
    this.found = parts.finder.found;
    this.members = parts.group?.members ?? signal([]);
    this.description = parts.group?.description ?? signal('');
    this.departed = parts.group?.departed ?? signal([]);
    this.replacements = parts.group?.replacements ?? signal([]);
    this.withoutAdmin = parts.group?.withoutAdmin ?? signal(undefined);
    this.housekeeping = parts.group?.housekeeping ?? signal({});
    this.earlier = this.window.earlier;
    this.later = this.window.later;
  }

  /** What keeps the user from sending in this group. Reactive. */
  get problems(): readonly Problem[] {
    return this.parts.group?.problems.value ?? [];
  }

  get firstUnread(): MessageId | undefined {
    return this.readPosition.firstUnread;
  }

  async start(): Promise<void> {
    await this.readPosition.start();
    this.receipts.start();
  }

  close(): void {
    this.parts.finder.search('');
    this.window.close();
    this.timeline.close();
    this.receipts.close();
    this.stopFollowing();
  }

  showEarlier(): Promise<void> {
    return this.window.showEarlier();
  }

  showLater(): Promise<void> {
    return this.window.showLater();
  }

  showNewest(): Promise<void> {
    return this.window.showNewest();
  }

  show(message: MessageId): Promise<void> {
    return this.window.show(message);
  }

  recordIdOf(id: MessageId): MessageId | undefined {
    return this.quotes.recordIdOf(id);
  }

  showQuoted(id: MessageId, signal: AbortSignal, progress: (reached?: Time) => void): Promise<QuoteOutcome> {
    return this.quotes.showQuoted(id, signal, progress);
  }

  showMention(): Promise<MessageId | undefined> {
    return this.readPosition.showMention();
  }

  markRead(id: MessageId): void {
    this.readPosition.markRead(id);
  }

  markSeen(ids: readonly MessageId[]): void {
    this.readPosition.markSeen(ids);
  }

  file(id: MessageId, index: number, part?: 'thumbnail'): ChatFile {
    return this.gallery.file(id, index, part);
  }

  photos(around: MessageId): Promise<readonly Message[]> {
    return this.gallery.photos(around);
  }

  attachments(kind: Listed, before?: MessageId): ReturnType<Chat['attachments']> {
    return this.gallery.attachments(kind, before);
  }

  search(text: string, filter?: SearchFilter): void {
    this.parts.finder.search(text, filter);
  }

  excess(text: string): number {
    return Math.max(0, utf8(text).length - MAX_TEXT);
  }

  typed(): void {
    const { status, typing, prepareSend } = this.parts;
    if (status.peek().state !== 'live') return;
    typing.send(this.id);
    prepareSend();
  }

  saveDraft(draft: Written): void {
    this.parts.session.background(this.parts.drafts.save(this.id, draft));
  }

  send(draft: Draft): Promise<MessageId> {
    return this.sender.send(draft);
  }

  retry(message: MessageId): Promise<void> {
    return this.sender.retry(message);
  }

  discard(message: MessageId): Promise<boolean> {
    return this.sender.discard(message);
  }

  dismissRefused(): void {
    this.sender.dismissRefused();
  }

  can(message: Message): ReturnType<Chat['can']> {
    return this.changes.can(message);
  }

  find(id: MessageId): Promise<FoundMessage | undefined> {
    return this.changes.find(id);
  }

  react(id: MessageId, emoji: string): Promise<void> {
    return this.changes.react(id, emoji);
  }

  reactors(id: MessageId): ReturnType<Chat['reactors']> {
    return this.changes.reactors(id);
  }

  respond(id: MessageId, answer: Answer): Promise<void> {
    return this.changes.respond(id, answer);
  }

  edit(id: MessageId, to: Draft): Promise<void> {
    return this.changes.edit(id, to);
  }

  delete(ids: readonly MessageId[]): Promise<void> {
    return this.changes.delete(ids);
  }

  restorable(id: MessageId): Promise<Restorable | undefined> {
    return this.changes.restorable(id);
  }

  restore(id: MessageId, withOthers = false): Promise<void> {
    return this.changes.restore(id, withOthers);
  }

  deleteForMe(id: MessageId): Promise<void> {
    return this.changes.deleteForMe(id);
  }

  report(id: MessageId, options: ReportOptions): Promise<void> {
    return this.changes.report(id, options);
  }

  forward(id: MessageId, to: readonly string[], only?: number): Promise<void> {
    return this.changes.forward(id, to, only);
  }

  setTimer(seconds: number): Promise<void> {
    return this.changes.setTimer(seconds);
  }

  readersOf(id: MessageId): ReturnType<Chat['readersOf']> {
    return this.receipts.readersOf(id);
  }

  watchReaders(id?: MessageId): () => void {
    return this.receipts.watchReaders(id);
  }

  checkCopies(id: MessageId): Promise<Copies> {
    return this.receipts.checkCopies(id);
  }
}
