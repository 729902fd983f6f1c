/** Stores each user's newest key request in a chat. A request stays pending until a newer one supersedes it. */
import type { ChatId } from '../../../model';
import { unbase64 } from '../../base/bytes';
import { bySignedTime } from '../../protocol/conversation/posted';
import type { Session } from '../session';
import type { KeyRequests, Message, PendingKeyRequest } from '../../store/documents';
import { MAX_READERS } from '../../protocol/e2ee/audience';
import { parseKeyRequest } from '../../protocol/e2ee/key-request';

export const NO_REQUESTS: KeyRequests = { standing: [] };

/** @param messages verified, and of the type `KEY_REQUEST` */
export async function storeKeyRequests({ store }: Session, chat: ChatId, messages: readonly Message[]): Promise<void> {
  const requests = messages.flatMap(({ id, author, ts, hlc, text, control }): PendingKeyRequest | [] => {
    const request = text === '' && parseKeyRequest(unbase64(control));
    return request ? { id, author, ts, hlc, ...request } : [];
  });
  if (requests.length === 0) return;
  await store.tables.keyRequests.change(chat, old => {
    const newest = new Map(old?.standing.map(one => [one.author, one]));
    const isNew = (one: PendingKeyRequest) => {
      const known = newest.get(one.author);
      return !known || bySignedTime(one, known) > 0;
    };
    if (!requests.some(isNew)) return old;
    for (const one of requests) if (isNew(one)) newest.set(one.author, one);
    return { ...old, standing: [...newest.values()].sort(bySignedTime).slice(-MAX_READERS) };
  });
}
