import { useLayoutEffect, useState } from 'preact/hooks';
import type { FileState } from '../../model';
import type { FileProps } from './file-state';

/** Any file can claim to be a photo, so a larger one waits for the user. */
export const MAX_AUTOMATIC_BYTES = 10_000_000;

interface PhotoState {
  readonly state: FileState;
  /** Nothing happens until `load` is called. */
  readonly needsTap: boolean;
  load(): void;
}

/** Loads a visible photo if it is `automatic` or on the device. */
export function usePhoto({ chat, message, index }: FileProps, automatic: boolean, isVisible: boolean): PhotoState {
  const file = chat.file(message.id, index);
  const state = file.state.value;
  const isWanted = automatic || (state.state === 'absent' && state.stored);
  const [wasAsked, setAsked] = useState(false);
  useLayoutEffect(() => {
    setAsked(isVisible && isWanted);
    if (isVisible && isWanted && file.state.peek().state === 'absent') file.load();
  }, [file, isVisible, isWanted]);
  return { state, needsTap: state.state === 'absent' && (!isWanted || wasAsked), load: () => file.load() };
}
