import type { ReadonlySignal } from '@preact/signals';
import type { Conversation } from './conversations';
import type { ChatId, MessageId, Time } from './values';

export interface Attachment {
  /** The file name, without paths and characters that could hide or reverse text. May be empty. */
  readonly name: string;
  /** The file size in bytes. */
  readonly size: number;
  /** The pixel size of a picture or video; 0 for other files. Like the following fields, it is unverified. */
  readonly width: number;
  readonly height: number;
  /** The duration of a video or a sound, 1 if it is unknown; 0 for other files. */
  readonly milliseconds: number;
  /** At most 32 bytes in base64: a ThumbHash, or the levels of a sound. May be empty. */
  readonly preview: string;
  /** A small copy of a picture, or a frame of a video, which stands in for it until the user opens it. */
  readonly thumbnail?: { readonly size: number };
}

export interface NewFile extends Omit<Attachment, 'size' | 'thumbnail'> {
  readonly blob: Blob;
  /** The thumbnail, which is dropped if it exceeds `MAX_THUMBNAIL_BYTES`. */
  readonly thumbnail?: Blob | undefined;
}

/**
 * A file's sniffed format. A file of the kind `other` must only be saved: if opened, it would run with the client's
 * origin.
 */
export interface Format {
  readonly kind: 'picture' | 'playable' | 'other';
  /** A MIME type. */
  readonly type: string;
  /** The pixel size; set only for a picture. */
  readonly width?: number;
  readonly height?: number;
}

export type FileState =
  /** The file is not in memory. `stored`: it is complete on this device, so loading works offline. */
  | { readonly state: 'absent'; readonly stored: boolean }
  /** The download progress in bytes. `arriving`: the node does not have the next piece yet. */
  | { readonly state: 'loading' | 'arriving'; readonly done: number; readonly of: number }
  | { readonly state: 'here'; readonly file: Blob; readonly format: Format }
  /** Loading has failed. `gone`: the nodes no longer store the file. `no_space`: the browser's storage is full. */
  | { readonly state: 'failed'; readonly reason: 'gone' | 'damaged' | 'offline' | 'no_space' };

export interface ChatFile {
  readonly state: ReadonlySignal<FileState>;
  /** Loads the whole file, downloading only the missing pieces. Also retries after a failure. */
  load(): void;
  /** Stops loading. The state is `absent` again. */
  cancel(): void;
  /**
   * Sniffs the format from the first piece. To display a picture, use the format in `state`, which covers the whole
   * file.
   */
  format(): Promise<Format>;
  /** The bytes from `from` to before `to`, or to the end. Fetches only their pieces. Rejects with a `Refusal`. */
  read(from: number, to: number): Promise<Uint8Array>;
}

export interface Files {
  /** The size in bytes of the largest file that can be sent. */
  readonly largest: ReadonlySignal<number>;
  /** For how many days the nodes keep files, which may be infinite; undefined if the node has not said it yet. */
  readonly days: ReadonlySignal<number | undefined>;
  /**
   * The bytes that files take, without those that are not sent yet. The largest chat comes first. `expired` is the part
   * that is older than `days`, and so cannot be loaded again.
   */
  usage(): Promise<{
    readonly total: number;
    readonly chats: readonly { readonly chat: ChatId; readonly bytes: number; readonly expired: number }[];
  }>;
  /** Deletes the files of a chat, or of all chats. They can be loaded again while the nodes keep them. */
  clear(chat?: ChatId): Promise<void>;
  /** The user's largest messages with files that the nodes still keep and the user may delete, the largest first. */
  sent(): Promise<readonly SentFiles[]>;
}

export interface SentFiles {
  readonly id: MessageId;
  readonly chat: Conversation;
  readonly time: Time;
  readonly files: readonly Attachment[];
  /** The total size in bytes, including thumbnails. */
  readonly size: number;
  /** Deletes the message for everybody, which frees that much of the quota. */
  delete(): Promise<void>;
}
