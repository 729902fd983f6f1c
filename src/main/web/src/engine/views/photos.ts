/** Lists the photos of a chat. This module is loaded lazily. */
import type { MessageId } from '../../model';
import { attachmentIn } from '../content';
import { idOf } from '../messages/stored';
import type { Message } from '../store/documents';

const MAX_PER_SIDE = 1_000;

const hasPhoto = ({ closed, control }: Message): boolean => !closed && !!control && !!attachmentIn(control)?.width;

/**
 * The visible messages with a photo before and after `around`, oldest first. Without `around`, the newest ones.
 *
 * @param pages the chat's messages, from the newest page to the oldest
 */
export async function photosAround(
  pages: AsyncIterable<readonly Message[]>,
  around: MessageId | undefined,
  isVisible: (message: Message) => boolean,
): Promise<Message[]> {
  const newestFirst: Message[] = [];
  let limit = around ? undefined : MAX_PER_SIDE;
  for await (const page of pages) {
    for (const photo of page.filter(message => hasPhoto(message) && isVisible(message)).reverse()) {
      newestFirst.push(photo);
      if (idOf(photo) === around) limit = newestFirst.length + MAX_PER_SIDE;
      if (newestFirst.length === limit) return newestFirst.reverse();
      if (!limit && newestFirst.length > MAX_PER_SIDE) newestFirst.shift();
    }
  }
  return newestFirst.reverse();
}
