/** Lists the messages of a chat that have files. This module is loaded lazily. */
import { type FileKind, kindOf } from '../../file-format';
import type { Chat, MessageId } from '../../model';
import { filesOf } from '../protocol/content';
import { idOf } from '../store/messages/stored';
import type { Message } from '../store/documents';

const MAX_PER_SIDE = 1_000;
const PAGE = 60;

export type Listed = Parameters<Chat['attachments']>[0];

const KINDS: Record<Listed, readonly FileKind[]> = {
  media: ['picture', 'video'],
  files: ['document', 'sound'],
  voice: ['voice'],
};

const has = (listed: Listed, message: Message): boolean =>
  filesOf(message).some(file => KINDS[listed].includes(kindOf(file)));

/**
 * The visible messages with a picture or a video before and after `around`, oldest first. Without `around`, the newest
 * ones.
 *
 * @param pages the chat's messages, from the newest page to the oldest
 */
export async function photosAround(
  pages: AsyncIterable<readonly Message[]>,
  around: MessageId | undefined,
  showsFiles: (message: Message) => boolean,
): Promise<Message[]> {
  const newestFirst: Message[] = [];
  let limit = around ? undefined : MAX_PER_SIDE;
  for await (const page of pages) {
    for (const photo of page.filter(message => has('media', message) && showsFiles(message)).reverse()) {
      newestFirst.push(photo);
      if (idOf(photo) === around) limit = newestFirst.length + MAX_PER_SIDE;
      if (newestFirst.length === limit) return newestFirst.reverse();
      if (!limit && newestFirst.length > MAX_PER_SIDE) newestFirst.shift();
    }
  }
  return newestFirst.reverse();
}

/** Returns the newest visible messages that have an attachment of the given kind. */
export async function firstWith(
  listed: Listed,
  pages: AsyncIterable<readonly Message[]>,
  showsFiles: (message: Message) => boolean,
): Promise<{ messages: Message[]; more: boolean }> {
  const found: Message[] = [];
  for await (const page of pages) {
    found.push(...page.filter(message => has(listed, message) && showsFiles(message)).reverse());
    if (found.length > PAGE) break;
  }
  return { messages: found.slice(0, PAGE), more: found.length > PAGE };
}
