import { useComputed } from '@preact/signals';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { FileState } from '../../model';
import { useParley } from '../shared/context';
import type { FileProps } from './file-state';

/** Any file can claim to be a photo, so a larger one waits for the user. */
export const MAX_AUTOMATIC_BYTES = 10_000_000;

interface PhotoState {
  readonly state: FileState;
  /** Nothing happens until `load` is called. */
  readonly needsTap: boolean;
  load(): void;
}

/** Loads a visible photo if it is `automatic` or on the device, and tries again when the connection returns. */
export function usePhoto({ chat, message, index }: FileProps, automatic: boolean, isVisible: boolean): PhotoState {
  const { connection } = useParley();
  const file = chat.file(message.id, index);
  const state = file.state.value;
  const isLive = useComputed(() => connection.value.state === 'live').value;
  const isWanted = automatic || (state.state === 'absent' && state.stored);
  const [wasAsked, setAsked] = useState(false);
  useLayoutEffect(() => {
    setAsked(isVisible && isWanted);
    if (!isVisible || !isWanted) return;
    const now = file.state.peek();
    if (now.state === 'absent' || (isLive && now.state === 'failed' && now.reason === 'offline')) file.load();
  }, [file, isVisible, isWanted, isLive]);
  return { state, needsTap: state.state === 'absent' && (!isWanted || wasAsked), load: () => file.load() };
}
