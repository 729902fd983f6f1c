import { useLayoutEffect, useState } from 'preact/hooks';
import type { ChatFile, FileState } from '../../model';
import { canRetry, type FileProps, pictureOf } from './file-state';

/** Any file can claim to be a photo, so a larger one waits for the user. */
export const MAX_AUTOMATIC_BYTES = 10_000_000;

interface PhotoState {
  readonly state: FileState;
  /** Nothing happens until `load` is called. */
  readonly needsTap: boolean;
  load(): void;
}

/** What a tile shows of a photo: its thumbnail, or the photo itself if it has none that can be shown. */
export function tileFileOf({ chat, message, index, file }: FileProps): ChatFile {
  if (!file.thumbnail) return chat.file(message.id, index);
  const thumbnail = chat.file(message.id, index, 'thumbnail');
  const state = thumbnail.state.value;
  const isUseless = state.state === 'failed' ? !canRetry(state) : state.state === 'here' && !pictureOf(state);
  return isUseless ? chat.file(message.id, index) : thumbnail;
}

/** Loads a visible photo if it is `automatic` or on the device. */
export function usePhoto(file: ChatFile, automatic: boolean, isVisible: boolean): PhotoState {
  const state = file.state.value;
  const isWanted = automatic || (state.state === 'absent' && state.stored);
  const [wasAsked, setAsked] = useState(false);
  useLayoutEffect(() => {
    setAsked(isVisible && isWanted);
    if (isVisible && isWanted && file.state.peek().state === 'absent') file.load();
  }, [file, isVisible, isWanted]);
  return { state, needsTap: state.state === 'absent' && (!isWanted || wasAsked), load: () => file.load() };
}
