import { useLayoutEffect, useState } from 'preact/hooks';
import type { ChatFile, FileState } from '../../../model';
import { canRetry, type FileProps, pictureOf } from './file-state';

/** The size limit for loading a photo automatically, since any file can claim to be one. */
export const MAX_AUTOMATIC_BYTES = 10_000_000;

interface PhotoState {
  readonly state: FileState;
  /** Whether the photo is loaded only when `load` is called. */
  readonly needsTap: boolean;
  load(): void;
}

/** Returns the file that a photo's tile shows: the thumbnail if it is usable, or else the photo itself. */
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
