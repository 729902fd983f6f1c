/** The state of a message's files, and its labels. */
import { DAY } from '../../../engine/base/time';
import { hasExpired } from '../../../file-format';
import type { Attachment, Chat, FileState, Format, Message, Time } from '../../../model';
import { useParley } from '../../shared/context';
import { currentTime } from '../../shared/environment';
import { nameOf } from '../../shared/person';
import { fill, t } from '../../shared/texts';
import { date } from '../../shared/time';
import { bytes } from '../../shared/units';

export type Failed = Extract<FileState, { state: 'failed' }>;

export interface Item {
  readonly message: Message;
  readonly index: number;
  readonly file: Attachment;
}

export interface FileProps extends Item {
  readonly chat: Chat;
}

export const filesOf = ({ content }: Message): readonly Attachment[] =>
  (content.type === 'text' && content.files) || [];

export const itemsOf = (message: Message): Item[] => filesOf(message).map((file, index) => ({ message, index, file }));

export const keyOf = ({ message, index }: Item): string => `${message.id} ${index}`;

/** The real size of a loaded picture; undefined for anything that must not be shown as one. */
export const pictureOf = (state: FileState): { width: number; height: number } | undefined =>
  state.state === 'here' && state.format.kind === 'picture' ? (state.format as Required<Format>) : undefined;

export function describeFailure({ reason }: Failed, { own, author }: Message): string {
  if (reason === 'offline') return t('file.offline');
  if (reason === 'no_space') return t('problem.file_no_space');
  return own ? t(`file.${reason}.own`) : t(`file.${reason}`, { name: nameOf(author) });
}

export const canRetry = ({ reason }: Failed): boolean => reason === 'offline' || reason === 'no_space';

/** Whether a download has lost its connection. The engine resumes it after reconnecting. */
export const isInterrupted = (state: FileState): boolean => state.state === 'failed' && state.reason === 'offline';

/** Whether the node has said that a file is gone, or it is older than the nodes keep files and not on this device. */
export function useIsExpired({ chat, message, index }: FileProps): boolean {
  const days = useParley().files.days.value;
  const state = chat.file(message.id, index).state.value;
  if (state.state === 'failed') return state.reason === 'gone';
  return state.state === 'absent' && !state.stored && hasExpired(message.time, currentTime(), days);
}

/**
 * When the nodes delete a message's files; undefined if that is in the past, or not before the message itself expires.
 */
export function useEarlyExpiry(message: Message): Time | undefined {
  const { files, connection } = useParley();
  const [days, { messageDays }] = [files.days.value, connection.value];
  if (days === undefined || messageDays === undefined || days >= (messageDays || Infinity)) return undefined;
  const time = message.time + days * DAY;
  return filesOf(message).length > 0 && time > currentTime() && time < (message.disappears ?? Infinity)
    ? time
    : undefined;
}

/** Formats a file's expiry, such as "Available until 3 February". */
export const describeExpiry = (time: Time): string => t('file.until', { date: date(time) });

/** The downloaded fraction of a file; undefined unless it is being downloaded. */
export const receivedOf = (state: FileState): number | undefined =>
  state.state === 'loading' || state.state === 'arriving' ? state.done / (state.of || 1) : undefined;

/** The uploaded fraction of a message's files; undefined unless they are being uploaded. */
export function sentOf({ delivery }: Message): number | undefined {
  if (delivery?.state === 'sending') return delivery.done / (delivery.of || 1);
  return delivery?.state === 'waiting' ? (delivery.uploaded ?? 0) : undefined;
}

/** Formats a transfer's progress, such as "26 MB of 40 MB". */
export const describeProgress = (part: number, size: number): string =>
  t('file.progress', { done: bytes(part * size), size: bytes(size) });

/** The label of an expired file, such as "Expired · 40 MB". */
export const describeExpired = (size: number): string => `${t('photo.gone')} · ${bytes(size)}`;

/** A file's extension in capitals, such as "PDF". It is shown separately, since a long name may be truncated. */
const typeOf = (name: string): string | undefined => /.\.([a-z0-9]{1,10})$/i.exec(name)?.[1]!.toUpperCase();

/** Formats a file's type and size, such as "PDF, 1.2 MB". */
export function describeFile(name: string, size: number): string {
  const type = typeOf(name);
  return type ? fill('{type}, {size}', { type, size: bytes(size) }) : bytes(size);
}
