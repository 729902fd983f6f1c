/** The entry point of the bots' buttons and commands. Their implementation is loaded only in a chat with a bot. */
import type { UserContext } from '../feature';
import type { BotControls } from './api';

export const lazyBotControls = (context: UserContext) => async (): Promise<BotControls> =>
  (await import('./user-controls')).botControls(context);
