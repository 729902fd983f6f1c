import { describeProgress, type FileProps, receivedOf } from '../files/file-state';
import { type Player, usePlayer } from './player';
import { fileSource } from './source';

/** The player of a message's file. `progress` is set while it waits for the whole file, as it must without a worker. */
export function useFilePlayer({ chat, message, index, file }: FileProps): { player: Player; progress?: string } {
  const content = chat.file(message.id, index);
  const player = usePlayer(content, signal => fileSource(content, file.size, signal), file.milliseconds);
  const received = player.state.value === 'waiting' ? receivedOf(content.state.value) : undefined;
  return received === undefined ? { player } : { player, progress: describeProgress(received, file.size) };
}
