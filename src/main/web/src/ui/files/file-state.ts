/** The state of a message's file, and the words for it. */
import type { ReadonlySignal } from '@preact/signals';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Attachment, Chat, FileState, Format, Message } from '../../model';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { bytes } from '../shared/units';

export type Failed = Extract<FileState, { state: 'failed' }>;

export const fileOf = ({ content }: Message): Attachment | undefined =>
  content.type === 'text' ? content.files?.[0] : undefined;

export const pictureOf = (state: FileState | undefined): { width: number; height: number } | undefined =>
  state?.state === 'here' && state.format.kind === 'picture' ? (state.format as Required<Format>) : undefined;

/** The state is undefined until the file is asked for: by `load`, or at once if `automatic`. */
export function useFile(
  chat: Chat,
  { id }: Message,
  automatic: boolean,
): [state: FileState | undefined, load: () => void] {
  const [state, setState] = useState<ReadonlySignal<FileState>>();
  const load = (): void => {
    chat.file(id, 0).load();
    setState(chat.file(id, 0).state);
  };
  useLayoutEffect(() => {
    if (automatic) load();
  }, [automatic, id]);
  return [state?.value, load];
}

export function describeFailure({ reason }: Failed, { own, author }: Message): string {
  if (reason === 'offline' || reason === 'no_space') return t('file.offline');
  return own ? t(`file.${reason}.own`) : t(`file.${reason}`, { name: nameOf(author) });
}

/** The part of a file that has been sent or has arrived, from 0 to 1; undefined unless it is on its way. */
export function progressOf({ delivery }: Message, state: FileState | undefined): number | undefined {
  if (delivery?.state === 'waiting') return 0;
  const transfer = delivery?.state === 'sending' ? delivery : state?.state === 'arriving' ? state : undefined;
  return transfer && transfer.done / transfer.of;
}

export const isBeingSent = ({ delivery }: Message): boolean =>
  delivery?.state === 'waiting' || delivery?.state === 'sending';

/** The end of a file's name in capitals, such as "PDF". A long name may be cut off, so this is shown beside it. */
const typeOf = (name: string): string | undefined => /.\.([a-z0-9]{1,10})$/i.exec(name)?.[1]!.toUpperCase();

/** For example "PDF, 1.2 MB". */
export function describeFile(name: string, size: number): string {
  const type = typeOf(name);
  return type ? `${type}, ${bytes(size)}` : bytes(size);
}
