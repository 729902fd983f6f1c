/**
 * Nodes delete a cancellation together with its author's other data, so a new device would show the date as taking
 * place. An organizer's device therefore signs such changes again. That is idempotent: the copies then win.
 */
import type { ChatId, CountedResponse, Time } from '../../../model';
import { required } from '../../base/errors';
import { RESPONSE, type Response, TEXT } from '../../protocol/content';
import { type ChatFacts, isPurged, NOW } from '../../protocol/conversation/chat-facts';
import { mayAmend } from '../../protocol/conversation/responses';
import type { Message } from '../../store/documents';
import { newOutgoing } from '../../store/messages/outgoing';
import { viewOf } from '../../store/messages/stored';
import { changesOf } from '../../sync/outbox';
import type { JobContext } from '../feature';
import { eventFormat } from './format';
import { isOver, occurrencesOf } from './occurrences';
import { eventsIn } from './stored-events';

export async function repeatPurgedChanges({ session, messages }: JobContext, chat: ChatId): Promise<void> {
  const { self, env, store } = session;
  for await (const page of eventsIn(store, chat)) {
    for (const message of page) {
      const facts = await messages.loadFacts(chat);
      if (!mayAmend(facts, { author: self, hlc: NOW }, message) || changesOf(session, message.id).length > 0) continue;
      const entries = changesToRepeat(message, facts, env.now()).map(one => newOutgoing(env, chat, one));
      if (entries.length > 0) await store.tables.outgoing.changeAll(new Map(entries.map(one => [one.id, () => one])));
    }
  }
}

/** Returns the first effective change that is purged, and all later ones, since a copy would otherwise override those. */
function changesToRepeat(message: Message, facts: ChatFacts, now: Time): Response[] {
  const { content, responses = [] } = viewOf(message, facts, now);
  const event = content?.type === TEXT && eventFormat.decode(content);
  if (!event) return [];
  const occurrences = occurrencesOf(event, responses);
  if (occurrences.every(one => isOver(one, now))) return [];
  const winners = new Set(occurrences.flatMap(({ changes }) => changes));
  const effective = responses.filter(one => winners.has(one));
  const purgedTimes = new Set(message.changes?.filter(one => isPurged(facts, one)).map(({ ts }) => ts));
  const first = effective.findIndex(({ time }) => purgedTimes.has(time));
  const hash = required(eventFormat.responses, 'responses').hash(event);
  const copyOf = ({ kind, subKey, payload }: CountedResponse): Response => ({
    type: RESPONSE,
    target: message.id,
    kind,
    subKey,
    payload,
    hash,
  });
  return first < 0 ? [] : effective.slice(first).map(copyOf);
}
