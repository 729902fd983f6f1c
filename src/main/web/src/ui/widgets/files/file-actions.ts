import { kindOf } from '../../../file-format';
import type { Chat, ChatFile, FileState, Format, Message, Time } from '../../../model';
import type { MenuItem } from '../../components/menu';
import { showToast } from '../../components/toast';
import { describeFiles } from '../../shared/describe-files';
import { t } from '../../shared/texts';
import { cancelUpload } from './cancel-upload';
import { download } from './download';
import { describeFailure, filesOf, isInterrupted, receivedOf, sentOf } from './file-state';

type OnFailure = (text: string) => void;

/** Whether the browser can share photos. No other files are shared, since the receiving app might execute them. */
export const canSharePhotos = (): boolean =>
  navigator.canShare?.({ files: [new File([], 'photo.jpg', { type: 'image/jpeg' })] }) ?? false;

/** The items of a message's menu that concern its files. */
export function fileActions(chat: Chat, message: Message): MenuItem[] {
  const files = filesOf(message);
  if (files.length === 0) return [];
  const indexes = [...files.keys()];
  const label = t(files.length > 1 ? 'file.saveAll' : 'save');
  const items: MenuItem[] = [{ icon: 'download', label, select: () => void saveAll(chat, message) }];
  if (files.every(file => kindOf(file) === 'picture') && canSharePhotos()) {
    items.push({ icon: 'share', label: t('invite.share'), select: () => void sharePhotos(chat, message, indexes) });
  }
  if (sentOf(message) !== undefined) {
    items.push({ icon: 'close', label: t('file.cancel'), select: () => void cancelUpload(chat, message) });
  }
  return items;
}

/** Waits for the first state of a file that satisfies `isEnd`. */
async function stateOf(file: ChatFile, isEnd: (state: FileState) => boolean): Promise<FileState> {
  let stop!: () => void;
  const result = await new Promise<FileState>(resolve => {
    stop = file.state.subscribe(now => isEnd(now) && resolve(now));
  });
  stop();
  return result;
}

const isAtRest = (state: FileState): boolean => receivedOf(state) === undefined;

/** The files that a click waits for. A second click must not save or share them twice. */
const awaited = new WeakSet<ChatFile>();

/** Loads a file and waits for `isEnd`. The result is undefined if an earlier call still waits for it. */
async function load(file: ChatFile, isEnd: (state: FileState) => boolean): Promise<FileState | undefined> {
  file.load();
  if (awaited.has(file)) return undefined;
  awaited.add(file);
  const result = await stateOf(file, isEnd);
  awaited.delete(file);
  return result;
}

/** File extensions by MIME subtype, where the two differ. The first is the default. */
const ENDINGS: Record<string, readonly string[]> = {
  jpeg: ['jpg', 'jpeg'],
  mp4: ['mp4', 'm4a', 'm4v', 'm4b', 'mov', '3gp'],
  webm: ['webm', 'weba', 'mkv'],
  ogg: ['ogg', 'oga', 'ogv', 'opus'],
  mpeg: ['mp3'],
};

/** Formats a local time for a file name, without colons: "2026-12-27 10.57.03". */
function timestampOf(time: Time): string {
  const local = new Date(time - new Date(time).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 19).replace('T', ' ').replaceAll(':', '.');
}

/**
 * Chooses the download name. Media get the extension of their sniffed format, so that "photo.html" does not open as a
 * page.
 */
function nameFor(message: Message, index: number, { kind, type }: Format): string {
  const file = filesOf(message)[index]!;
  // Strip the soft hyphens of the translation.
  const plain = file.name || describeFiles([file]).replaceAll('\u00ad', '');
  const name = kindOf(file) === 'voice' ? `${plain} ${timestampOf(message.time)}` : plain;
  if (kind === 'other' || (kind === 'playable' && kindOf(file) === 'document')) return name;
  const subtype = type.split('/')[1]!;
  const endings = ENDINGS[subtype] ?? [subtype];
  return endings.some(ending => name.toLowerCase().endsWith(`.${ending}`)) ? name : `${name}.${endings[0]}`;
}

/** The delay between saved files, since Chromium drops downloads that start faster than ten per second. */
const SAVE_PAUSE_MS = 150;
let nextSave: Promise<unknown> = Promise.resolve();

/** Resolves when the download ends or loses the connection. In that case the file is saved when it has arrived. */
export async function saveFile(
  chat: Chat,
  message: Message,
  index: number,
  onFailure: OnFailure = showToast,
): Promise<void> {
  const file = chat.file(message.id, index);
  void load(file, state => isAtRest(state) && !isInterrupted(state)).then(end => {
    if (end?.state === 'failed') onFailure(describeFailure(end, message));
    if (end?.state !== 'here') return;
    nextSave = nextSave.then(async () => {
      await download(end.file, nameFor(message, index, end.format));
      return new Promise(resolve => setTimeout(resolve, SAVE_PAUSE_MS));
    });
  });
  if (isInterrupted(await stateOf(file, isAtRest))) onFailure(t('file.savedLater'));
}

async function saveAll(chat: Chat, message: Message): Promise<void> {
  for (const index of filesOf(message).keys()) await saveFile(chat, message, index);
}

export async function sharePhotos(chat: Chat, message: Message, indexes: readonly number[]): Promise<void> {
  const files: File[] = [];
  for (const index of indexes) {
    const loaded = await load(chat.file(message.id, index), isAtRest);
    if (loaded?.state === 'failed') showToast(describeFailure(loaded, message));
    if (loaded?.state !== 'here') return;
    const { file, format } = loaded;
    if (format.kind !== 'picture') return showToast(t('file.shareFailed'));
    files.push(new File([file], nameFor(message, index, format), { type: format.type }));
  }
  await navigator.share({ files }).catch((error: Error) => {
    // An AbortError means that the user has closed the browser's sheet.
    if (error.name !== 'AbortError') showToast(t('file.shareFailed'));
  });
}
