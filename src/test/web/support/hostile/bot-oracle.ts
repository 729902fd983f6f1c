/** Compares the words that the gateway hands to a bot's program with those that their named author has signed. */
import { callFormat } from 'engine/features/calls/format';
import { currentEventOf } from 'engine/features/events/format';
import { EDIT, type Edit, TEXT, type Text } from 'engine/protocol/content';
import { blocksOf } from 'engine/protocol/conversation/markdown';
import { ALL } from 'engine/protocol/items';
import type { Address } from 'model';
import type { Entry } from '../histories/corpus';
import type { BotMessage } from '../histories/java-client';
import { firstAttemptOf, isTextEntry } from './expected-chat';

export interface Mentioned {
  nameOf(address: Address): string;
  /** Whether a mention may be ignored, so that the words that it covers are visible. */
  mayBeIgnored(address: Address): boolean;
}

/** Punctuation and Markdown's markers are no words, but the slash of a command is part of one. */
const wordsIn = (text: string): string[] => text.match(/\/?[\p{L}\p{N}]+/gu) ?? [];

/** The words of a bubble, in which a mention hides the characters that it covers. */
const wordsInBubble = (version: Text | Edit, { nameOf }: Mentioned): string[] =>
  blocksOf(version)
    .flatMap(({ label, runs }) => [
      label,
      runs
        .map(({ text, mention }) => (mention ? `@${mention.user === ALL ? 'all' : nameOf(mention.user)}` : text))
        .join(''),
    ])
    .flatMap(wordsIn);

/** The words that the page shows for each version of a text. The order of the cards is that of `UI_FEATURES`. */
function versionsOf(text: Text, edits: readonly Edit[], people: Mentioned): string[][] {
  if (callFormat.decode(text)) return [];
  const event = currentEventOf(text);
  if (event) return [wordsIn([event.title, event.place, event.description].join('\n'))];
  const files = (text.files ?? []).flatMap(({ name }) => wordsIn(name));
  return [text, ...edits]
    .flatMap(one => [one, { ...one, mentions: one.mentions?.filter(({ user }) => !people.mayBeIgnored(user)) }])
    .map(version => [...wordsInBubble(version, people), ...files]);
}

/** The bot knows itself by its username. A file without a name is called by its kind. */
function wordsGivenIn({ text, caption, document, username }: BotMessage, botName: string): string[] {
  const name = document?.file_name.replace(/^(file|picture|video|voice message)$/, '');
  return wordsIn([text, caption, name].join('\n').replaceAll(`@${username}`, `@${botName}`));
}

const idsOf = (entry: Entry): string[] => [entry.wire.msg_id, ...(isTextEntry(entry) ? [firstAttemptOf(entry)] : [])];

/** Describes a bot's message unless all its words are visible in one version that its author has signed in that chat. */
export function unsignedWordsIn(
  message: BotMessage,
  botName: string,
  all: readonly Entry[],
  people: Mentioned,
): string[] {
  const given = wordsGivenIn(message, botName);
  const signed = all.filter(({ wire }) => wire.author === message.author && wire.chat_id === message.chatId);
  // A text that was signed again also goes by the id of its first attempt, and an edit may name any attempt.
  const ids = signed.map(idsOf).flatMap(all => (all.includes(message.id) ? all : []));
  const edits = signed.flatMap(({ content }) =>
    content?.type === EDIT && ids.includes(content.target) ? content : [],
  );
  const texts = signed.filter(({ wire }) => ids.includes(wire.msg_id));
  const versions = texts.flatMap(({ content }) => (content?.type === TEXT ? versionsOf(content, edits, people) : []));
  if (given.length === 0 || versions.some(visible => given.every(word => visible.includes(word)))) return [];
  return [
    `${message.id.slice(0, 8)} gives ${JSON.stringify(given)}, but its author has signed ${JSON.stringify(versions)}`,
  ];
}
