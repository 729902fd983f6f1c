/** Forgets old secrets, after securing what they open. The accepted chats must be fetched already. */
import type { ChatId, Time } from '../../model';
import { dueForForgetting, forgetOld, OUTDATED_KEY_MS } from '../e2ee/keyring';
import { reportIfUnexpected } from '../errors';
import { isTemporary } from '../outbox';
import { hlcAt } from '../records';
import type { User } from '../user';
import { isOutOfReach } from './backfill';
import { isBefore, rangesOf } from './backlog';

/** How much is fetched of one message request, and of all, before a secret is forgotten. */
const MAX_REQUEST_BYTES = 1024 * 1024;
const MAX_ALL_REQUESTS_BYTES = 16 * 1024 * 1024;
/** What a message or an empty page counts beside its content. */
const RECORD_BYTES = 512;
/** The first page of each request is small, so that all have their turn before a flood uses up the limit. */
const FIRST_PAGE = 2;
const PAGE = 16;

/** @param now a time that a node has confirmed */
export async function forgetOldSecrets(user: User, now: Time, signal: AbortSignal): Promise<void> {
  const { account, chat } = user.session.store.tables;
  const { secrets, keysKeptUntil = 0 } = account.at('me').peek()!;
  const replaced = dueForForgetting(secrets, now);
  if (replaced === undefined) return;
  const until = replaced + OUTDATED_KEY_MS;
  const isAccepted = (id: ChatId): boolean => user.conversations.listOf(id).peek() === 'accepted';
  const ids = chat.ids.peek().filter(id => chat.at(id).peek()!.kind !== 'channel');
  await fetchRequests(
    user,
    ids.filter(id => !isAccepted(id)),
    hlcAt(until),
    signal,
  );
  const earlierKeys = await user.earlierKeys();
  for (const id of ids.filter(isAccepted)) {
    if (signal.aborted) return;
    await earlierKeys.keep(id, { from: keysKeptUntil, to: until }).catch(e => isOutOfReach(e) || Promise.reject(e));
  }
  if (signal.aborted) return;
  await user.identity.change(old => ({
    ...old,
    // A secret that came meanwhile may open more.
    ...(JSON.stringify(old.secrets) === JSON.stringify(secrets) && {
      secrets: forgetOld(secrets, now),
      keysKeptUntil: replaced,
    }),
  }));
}

/** Fetches the messages before a cursor, a page of each chat in turn, within the limits. */
async function fetchRequests(user: User, ids: readonly ChatId[], until: string, signal: AbortSignal): Promise<void> {
  const used = new Map(ids.map(id => [id, 0]));
  let total = 0;
  while (used.size > 0) {
    for (const [id, bytes] of used) {
      if (signal.aborted || total >= MAX_ALL_REQUESTS_BYTES) return;
      const range = rangesOf(user.session.store.tables.chat.at(id).peek()!).find(({ from }) => isBefore(from, until));
      const page =
        range &&
        bytes < MAX_REQUEST_BYTES &&
        (await user.history
          .fetchRange(
            id,
            { ...range, before: isBefore(until, range.before) ? until : range.before },
            bytes ? PAGE : FIRST_PAGE,
          )
          // A stranger can make a group that never resolves.
          .catch(e =>
            isTemporary(e) || e instanceof DOMException ? Promise.reject(e) : reportIfUnexpected(user.session.env, e),
          ));
      if (!page) {
        used.delete(id);
        continue;
      }
      const size = page.wires.reduce(
        (sum, { text, control }) => sum + RECORD_BYTES + (text?.length ?? 0) + (control?.length ?? 0),
        RECORD_BYTES,
      );
      used.set(id, bytes + size);
      total += size;
    }
  }
}
