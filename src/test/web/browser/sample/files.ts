import { signal } from '@preact/signals';
import {
  type Attachment,
  type ChatFile,
  type Conversation,
  type Files,
  type FileState,
  type Format,
  type Message,
  type MessageId,
  Refusal,
  type SentFiles,
} from 'model';
import { formatOf, hasExpired, kindOf } from '../../../../main/web/src/file-format';
import { paintPhoto } from './scenery';

type Called = (name: string, ...values: unknown[]) => void;

export const filesIn = ({ content }: Message): readonly Attachment[] =>
  (content.type === 'text' && content.files) || [];

/**
 * A file in memory. Without `give`, a picture is painted at the size that was announced, and any other file has three
 * bytes. A test that sets `state` itself calls `hold` first, so that `load` leaves the state alone.
 */
export class SampleFile implements ChatFile {
  readonly state = signal<FileState>({ state: 'absent', stored: false });
  private blob: Blob | undefined;
  private isHeld = false;

  constructor(
    private readonly attachment: Attachment,
    private readonly called: Called,
  ) {}

  give(bytes: Blob | ArrayLike<number>): void {
    this.blob = bytes instanceof Blob ? bytes : new Blob([Uint8Array.from(bytes)]);
  }

  hold(state: FileState = this.state.peek()): void {
    this.isHeld = true;
    this.state.value = state;
  }

  /** Ends a `hold`: the file is here. */
  async finish(): Promise<void> {
    this.isHeld = false;
    const format = await this.realFormat();
    this.state.value = { state: 'here', file: new Blob([this.bytes], { type: format.type }), format };
  }

  private get bytes(): Blob {
    return (this.blob ??= kindOf(this.attachment) === 'picture' ? paintPhoto(this.attachment) : new Blob(['...']));
  }

  private async realFormat(): Promise<Format> {
    const { width, height } = this.attachment;
    const isPainted = kindOf(this.attachment) === 'picture' && !(this.blob && this.blob.type !== 'image/jpeg');
    if (isPainted) return { kind: 'picture', type: 'image/jpeg', width, height };
    return formatOf(new Uint8Array(await this.bytes.arrayBuffer()));
  }

  private refuseIfFailed(): void {
    const state = this.state.peek();
    if (state.state === 'failed')
      throw new Refusal({ code: state.reason === 'offline' ? 'offline' : `file_${state.reason}` });
  }

  load(): void {
    const { state } = this.state.peek();
    if (state !== 'absent' && state !== 'failed') return;
    this.called('load');
    if (this.isHeld && state === 'failed') return;
    this.state.value = { state: 'loading', done: 0, of: this.attachment.size };
    if (!this.isHeld) void this.finish();
  }

  cancel(): void {
    this.called('cancel');
    this.state.value = { state: 'absent', stored: false };
  }

  async format(): Promise<Format> {
    this.refuseIfFailed();
    return this.realFormat();
  }

  async read(from: number, to: number): Promise<Uint8Array> {
    this.called('read', from, to);
    this.refuseIfFailed();
    return new Uint8Array(await this.bytes.slice(from, to).arrayBuffer());
  }
}

const PAGE = 60;
const KINDS = { media: ['picture', 'video'], files: ['document', 'sound'], voice: ['voice'] };

/** The files of all chats. Their calls are noted as `load MESSAGE INDEX`, `cancel …` and `read … FROM TO`. */
export class SampleFiles implements Files {
  readonly largest = signal(100 * 1024 * 1024);
  readonly days = signal<number | undefined>(30);
  private readonly known = new Map<string, SampleFile>();
  private readonly cleared = new Set<string>();

  constructor(
    private readonly chats: () => ReadonlyMap<
      string,
      { readonly conversation: Conversation; readonly messages: readonly Message[] }
    >,
    private readonly called: Called,
  ) {}

  /** A picture is its own thumbnail. That of a video is painted. */
  of(id: MessageId, index = 0, part?: 'thumbnail'): SampleFile {
    const key = `${id} ${index}`;
    if (!this.known.has(key)) {
      const message = [...this.chats().values()].flatMap(chat => chat.messages).find(one => one.id === id)!;
      this.put(id, index, filesIn(message)[index]!);
    }
    return (part && this.known.get(`${key} ${part}`)) || this.known.get(key)!;
  }

  put(id: MessageId, index: number, attachment: Attachment): SampleFile {
    const file = new SampleFile(attachment, (name, ...values) => this.called(name, id, index, ...values));
    this.known.set(`${id} ${index}`, file);
    if (kindOf(attachment) === 'video') {
      const still = new SampleFile({ ...attachment, milliseconds: 0 }, name =>
        this.called(name, id, index, 'thumbnail'),
      );
      this.known.set(`${id} ${index} thumbnail`, still);
    }
    return file;
  }

  attachments(chat: string, kind: keyof typeof KINDS, before?: MessageId) {
    const all = [...this.chats().get(chat)!.messages].reverse();
    const fitting = all
      .slice(all.findIndex(({ id }) => id === before) + 1)
      .filter(message => filesIn(message).some(file => KINDS[kind].includes(kindOf(file))));
    return { messages: fitting.slice(0, PAGE), more: fitting.length > PAGE };
  }

  async usage(): ReturnType<Files['usage']> {
    const bytesOf = (messages: readonly Message[]) => messages.flatMap(filesIn).reduce((n, { size }) => n + size, 0);
    const chats = [...this.chats()]
      .map(([chat, { messages }]) => ({
        chat,
        bytes: bytesOf(messages),
        expired: bytesOf(messages.filter(({ time }) => hasExpired(time, Date.now(), this.days.peek()))),
      }))
      .filter(({ chat, bytes }) => bytes > 0 && !this.cleared.has(chat))
      .sort((a, b) => b.bytes - a.bytes);
    return { total: chats.reduce((sum, { bytes }) => sum + bytes, 0), chats };
  }

  async sent(): Promise<SentFiles[]> {
    return [...this.chats().values()]
      .flatMap(({ conversation: chat, messages }) =>
        messages
          .filter(message => message.own && filesIn(message).length > 0)
          .map(message => {
            const [{ id, time }, files] = [message, filesIn(message)];
            const size = files.reduce((sum, file) => sum + file.size, 0);
            return { id, chat, time, files, size, delete: async () => this.called('deleteMessages', id) };
          }),
      )
      .sort((a, b) => b.size - a.size);
  }

  async clear(chat?: string): Promise<void> {
    this.called('clear', ...(chat ? [chat] : []));
    for (const id of chat ? [chat] : this.chats().keys()) this.cleared.add(id);
  }
}
