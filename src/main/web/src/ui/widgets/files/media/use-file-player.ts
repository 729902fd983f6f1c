import { describeProgress, type FileProps, receivedOf, useIsExpired } from '../file-state';
import { type Player, usePlayer } from './player';
import { fileSource } from './source';

interface FilePlayer {
  readonly player: Player;
  /** The download progress while the player waits for the whole file, as it must without a service worker. */
  readonly progress?: string;
  readonly isExpired: boolean;
}

export function useFilePlayer(props: FileProps): FilePlayer {
  const { chat, message, index, file } = props;
  const content = chat.file(message.id, index);
  const player = usePlayer(content, signal => fileSource(content, file.size, signal), file.milliseconds);
  const received = player.state.value === 'waiting' ? receivedOf(content.state.value) : undefined;
  const isExpired = (useIsExpired(props) || player.failure.value === 'gone') && player.state.value === 'idle';
  return { player, isExpired, ...(received !== undefined && { progress: describeProgress(received, file.size) }) };
}
