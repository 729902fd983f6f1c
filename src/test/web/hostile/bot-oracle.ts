/** Compares the words that the gateway hands to a bot's program with those that the pages show. */
import { callFormat } from 'engine/features/calls/format';
import { currentEventOf } from 'engine/features/events/format';
import { blocksOf } from 'engine/protocol/conversation/markdown';
import type { Shown } from '../histories/app';
import type { Device } from '../histories/device';
import type { BotMessage } from '../histories/java-client';
import { isText, type TextRow } from './honest';
import type { Room } from './ledger';

/** A chat on a page, after scrolling to its beginning. */
export interface Screen {
  readonly device: Device;
  readonly room: Room;
  readonly rows: readonly Shown[];
}

/** Punctuation and Markdown's markers are no words, but the slash of a command is part of one. */
const wordsIn = (text: string): string[] => text.match(/\/?[\p{L}\p{N}]+/gu) ?? [];

/** The words of a row, as its card or its bubble has them. The order is that of `UI_FEATURES`. */
function wordsShownBy({ content, responses }: TextRow): string[] {
  if (callFormat.decode(content)) return [];
  const event = currentEventOf(content, responses);
  if (event) return wordsIn([event.title, event.place, event.description].join('\n'));
  const lines = blocksOf(content).flatMap(({ label, runs }) => [
    label,
    runs.map(({ text, mention }) => (mention ? `@${mention.person?.name ?? 'all'}` : text)).join(''),
  ]);
  return wordsIn([...lines, ...(content.files ?? []).map(({ name }) => name)].join('\n'));
}

/** The bot knows itself by its username. A file without a name is called by its kind. */
function wordsGivenIn({ text, caption, document, username }: BotMessage, botName: string): string[] {
  const name = document?.file_name.replace(/^(file|picture|video|voice message)$/, '');
  return wordsIn([text, caption, name].join('\n').replaceAll(`@${username}`, `@${botName}`));
}

/** Describes each page that does not show all the words which a bot has got. */
export function hiddenWordsIn(message: BotMessage, bot: Device, screens: readonly Screen[]): string[] {
  const given = wordsGivenIn(message, bot.person.name);
  const showsThem = (row: Shown) => {
    const shown = isText(row) && row.author.address === message.author ? wordsShownBy(row) : [];
    return given.every(word => shown.includes(word));
  };
  return screens.flatMap(({ device, room, rows }) => {
    if (room.id !== message.chatId || given.length === 0) return [];
    const row = rows.find(({ id }) => id === message.id);
    // As an admin she decides who is in the group at which time, and so who can read a text.
    if (room.attackerRole === 'admin' && (!row || row.content.type === 'closed')) return [];
    // The row of an own or a repeated text may have another id.
    if (row ? showsThem(row) : rows.some(showsThem)) return [];
    const shown = JSON.stringify(row?.content ?? 'no row');
    return `${message.id.slice(0, 8)} in ${room.name} gives ${JSON.stringify(given)}, but ${device.name} has ${shown}`;
  });
}
