/** Saves and shares the file of a message. */
import type { Chat, FileState, Message } from '../../model';
import type { MenuItem } from '../components/menu';
import { showToast } from '../components/toast';
import { download } from '../shared/download';
import { t } from '../shared/texts';
import { describeFailure, type Failed, fileOf } from './file-state';

type Loaded = Extract<FileState, { state: 'here' }>;

/** Only photos are shared. Another app might run any other file. */
export const canSharePhotos = (): boolean =>
  navigator.canShare?.({ files: [new File([], 'photo.jpg', { type: 'image/jpeg' })] }) ?? false;

/** The items of a message's menu that concern its file. */
export function fileActions(chat: Chat, message: Message): MenuItem[] {
  const file = fileOf(message);
  if (!file) return [];
  const save: MenuItem = { icon: 'download', label: t('save'), select: () => void saveFile(chat, message) };
  const share: MenuItem = { icon: 'share', label: t('file.share'), select: () => void sharePhoto(chat, message) };
  return file.width > 0 && canSharePhotos() ? [save, share] : [save];
}

/** The states of the files that a click waits for. A second click must not save them twice. */
const awaited = new WeakSet<object>();

/** Loads a file. If that fails, or if an earlier call still waits for it, the result is undefined. */
async function load(chat: Chat, message: Message, onFailure: (text: string) => void): Promise<Loaded | undefined> {
  const file = chat.file(message.id, 0);
  const { state } = file;
  file.load();
  if (awaited.has(state)) return undefined;
  awaited.add(state);
  let stop!: () => void;
  const result = await new Promise<Loaded | Failed>(resolve => {
    stop = state.subscribe(now => (now.state === 'here' || now.state === 'failed') && resolve(now));
  });
  stop();
  awaited.delete(state);
  if (result.state === 'here') return result;
  onFailure(describeFailure(result, message));
  return undefined;
}

/** A photo gets the ending of what it really is, so that one named "photo.html" does not open as a page. */
function nameFor(message: Message, { file, format }: Loaded): string {
  const picture = format.kind === 'picture';
  const name = fileOf(message)?.name || t(picture ? 'picture' : 'file');
  if (!picture) return name;
  const ending = file.type.replace('image/', '.').replace('jpeg', 'jpg');
  return name
    .toLowerCase()
    .replace(/\.jpeg$/, '.jpg')
    .endsWith(ending)
    ? name
    : name + ending;
}

export async function saveFile(
  chat: Chat,
  message: Message,
  onFailure: (text: string) => void = showToast,
): Promise<void> {
  const loaded = await load(chat, message, onFailure);
  if (loaded) download(loaded.file, nameFor(message, loaded));
}

export async function sharePhoto(chat: Chat, message: Message): Promise<void> {
  const loaded = await load(chat, message, showToast);
  if (!loaded) return;
  if (loaded.format.kind !== 'picture') return showToast(t('file.shareFailed'));
  const files = [new File([loaded.file], nameFor(message, loaded), { type: loaded.file.type })];
  await navigator.share({ files }).catch((error: Error) => {
    // An AbortError means that the user has closed the browser's sheet.
    if (error.name !== 'AbortError') showToast(t('file.shareFailed'));
  });
}
