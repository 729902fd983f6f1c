/** Saves and shares the files of a message. */
import { kindOf } from '../../file-format';
import type { Attachment, Chat, ChatFile, FileState, Format, Message } from '../../model';
import { discard } from '../chat/send-failure';
import type { MenuItem } from '../components/menu';
import { showToast } from '../components/toast';
import { download } from '../shared/download';
import { t } from '../shared/texts';
import { describeFiles } from './describe-files';
import { describeFailure, filesOf, receivedOf, sentOf } from './file-state';

type Loaded = Extract<FileState, { state: 'here' }>;
type OnFailure = (text: string) => void;

/** Only photos are shared. Another app might run any other file. */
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
    items.push({ icon: 'share', label: t('file.share'), select: () => void sharePhotos(chat, message, indexes) });
  }
  if (sentOf(message) !== undefined) {
    items.push({ icon: 'close', label: t('file.cancel'), select: () => discard(chat, message) });
  }
  return items;
}

/** The files that a click waits for. A second click must not save them twice. */
const awaited = new WeakSet<ChatFile>();

/** Loads a file. The result is undefined if that fails or is cancelled, or if an earlier call still waits for it. */
async function load(chat: Chat, message: Message, index: number, onFailure: OnFailure): Promise<Loaded | undefined> {
  const file = chat.file(message.id, index);
  if (awaited.has(file)) return undefined;
  awaited.add(file);
  file.load();
  let stop!: () => void;
  const result = await new Promise<FileState>(resolve => {
    stop = file.state.subscribe(now => receivedOf(now) === undefined && resolve(now));
  });
  stop();
  awaited.delete(file);
  if (result.state === 'failed') onFailure(describeFailure(result, message));
  return result.state === 'here' ? result : undefined;
}

/** By the second half of a MIME type, where the ending differs from it. The first one is the usual one. */
const ENDINGS: Record<string, readonly string[]> = {
  jpeg: ['jpg', 'jpeg'],
  mp4: ['mp4', 'm4a', 'm4v', 'm4b', 'mov', '3gp'],
  webm: ['webm', 'weba', 'mkv'],
  ogg: ['ogg', 'oga', 'ogv', 'opus'],
  mpeg: ['mp3'],
};

/** What was shown or played gets the ending of what it really is, so that "photo.html" does not open as a page. */
function nameFor(file: Attachment, { kind, type }: Format): string {
  const name = file.name || describeFiles([file]);
  if (kind === 'other' || (kind === 'playable' && kindOf(file) === 'document')) return name;
  const subtype = type.split('/')[1]!;
  const endings = ENDINGS[subtype] ?? [subtype];
  return endings.some(ending => name.toLowerCase().endsWith(`.${ending}`)) ? name : `${name}.${endings[0]}`;
}

export async function saveFile(
  chat: Chat,
  message: Message,
  index: number,
  onFailure: OnFailure = showToast,
): Promise<void> {
  const loaded = await load(chat, message, index, onFailure);
  if (loaded) download(loaded.file, nameFor(filesOf(message)[index]!, loaded.format));
}

/** Chromium drops downloads that start faster than ten in a second. */
const SAVE_PAUSE_MS = 150;

async function saveAll(chat: Chat, message: Message): Promise<void> {
  for (const index of filesOf(message).keys()) {
    await saveFile(chat, message, index);
    await new Promise(resolve => setTimeout(resolve, SAVE_PAUSE_MS));
  }
}

export async function sharePhotos(chat: Chat, message: Message, indexes: readonly number[]): Promise<void> {
  const files: File[] = [];
  for (const index of indexes) {
    const loaded = await load(chat, message, index, showToast);
    if (!loaded) return;
    const { file, format } = loaded;
    if (format.kind !== 'picture') return showToast(t('file.shareFailed'));
    files.push(new File([file], nameFor(filesOf(message)[index]!, format), { type: format.type }));
  }
  await navigator.share({ files }).catch((error: Error) => {
    // An AbortError means that the user has closed the browser's sheet.
    if (error.name !== 'AbortError') showToast(t('file.shareFailed'));
  });
}
