/** The sample's bots. They answer each press with its data. */
import type { BotControls } from 'engine/features/bot-controls/api';
import type { Scene } from './people';

const COMMANDS = [
  { command: 'book', description: 'Book a boat' },
  { command: 'shifts', description: 'Show who opens the boathouse this week, and who closes it' },
];

export function sampleBotControls(scenes: ReadonlyMap<string, Scene>): BotControls {
  const messagesIn = (chat: string) => scenes.get(chat)!.messages;
  return {
    menuOf: () => ({ username: 'Boats', commands: COMMANDS }),
    replyKeyboardsIn: chat =>
      messagesIn(chat).flatMap(({ id, content }) => (content.type === 'text' && content.keyboard?.kind ? id : [])),
    load: async (chat, id) => messagesIn(chat).find(one => one.id === id),
    press: async (_chat, _message, data, onAnswer) => onAnswer({ text: data, isAlert: true }),
  };
}
