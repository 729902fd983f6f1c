/** Completes a command after a `/` at the start of the composer. */
import type { BotControls } from '../../../engine/features/bot-controls/api';
import type { Chat } from '../../../model';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import type { Completion } from '../../widgets/text/completion';
import { botsIn } from './state';

/** The bots of a chat share these equally. */
const MAX_OPTIONS = 100;

export function completeCommand(controls: BotControls, chat: Chat, typed: string): Completion | undefined {
  if (!/^\/[\w@]*$/.test(typed)) return undefined;
  const bots = botsIn(chat);
  const menus = bots.map(bot => {
    const { username, commands } = controls.menuOf(bot.address, !!chat.conversation.value.peer);
    return commands.map(({ command, description }) => ({
      text: bots.length > 1 ? `/${command}@${username}` : `/${command}`,
      // The bot's name shows that these are its words, and not the client's.
      command: { name: `/${command}`, description: `${nameOf(bot)}: ${description}` },
    }));
  });
  const options = menus.flatMap(menu =>
    menu
      .filter(({ text }) => text.toLowerCase().startsWith(typed.toLowerCase()))
      .slice(0, Math.ceil(MAX_OPTIONS / bots.length)),
  );
  // Once a command is complete, Enter must send it.
  const isComplete = options.some(({ text }) => text === typed || text.startsWith(`${typed}@`));
  return options.length > 0 && !isComplete
    ? { start: 0, end: typed.length, options, label: t('bot.commands') }
    : undefined;
}
