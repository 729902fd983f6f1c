/** Searches the stored messages. The index says which may match, and only those are read. */
import type { Signal } from '@preact/signals';
import type { Address, ChatId, Conversation, Found, SearchFilter, Time } from '../../model';
import { fragmentsOf, indexIn, wantedBy, wordsOf } from '../../search-words';
import { required } from '../base/errors';
import type { Successors } from '../features/succession/successors';
import { EDIT, TEXT } from '../protocol/content';
import type { MessageView } from '../protocol/conversation/message-view';
import { hlcOf, orderOf } from '../protocol/cursors';
import { amendedText } from '../protocol/extensions';
import { ALL } from '../protocol/items';
import { timeOf } from '../protocol/records';
import type { Messages } from '../store/messages/messages';
import { isOwn } from '../store/persons';
import { candidatesIn, type Condition, messagesAt } from '../store/search/candidates';
import { authorFragment, mentionFragment } from '../store/search/filter';
import type { Session } from '../sync/session';
import type { Contents } from './contents';

const MAX_MESSAGES = 100;

export interface MessageSearchParts {
  readonly session: Session;
  readonly messages: Messages;
  readonly contents: Contents;
  readonly successors: Successors;
}

/** Returns all keys that a person has had. */
function keysOf(session: Session, key: Address): Address[] {
  const { personMap, tables } = session.store;
  if (!isOwn(session, key)) return personMap.peek().keysOf(key);
  return [...new Set([session.self, ...tables.person.ids.peek().filter(one => isOwn(session, one))])];
}

const has = (words: readonly string[], wanted: string): boolean => words.some(word => indexIn(word, wanted) >= 0);

/** Whether a message has all words: in its text as it is shown, or in the names of its files. */
function matches({ contents }: MessageSearchParts, view: MessageView, wanted: readonly string[]): boolean {
  const { content, responses = [] } = view;
  if (content?.type !== TEXT) return false;
  const text = contents.withNames({ ...content, text: amendedText(content, responses) });
  const words = wordsOf([text, ...(content.files ?? []).map(({ name }) => name)].join(' '));
  return wanted.every(one => has(words, one));
}

/**
 * Builds the index query. The index has only the address of a mention, so a word may also match the name shown for it.
 */
function conditionsOf({ session, contents }: MessageSearchParts, wanted: readonly string[], filter: SearchFilter) {
  const named = [ALL, session.self, ...session.store.tables.person.ids.peek()].map(user => ({
    user,
    words: wordsOf(contents.withNames({ text: '@', mentions: [{ start: 0, end: 1, user }] })),
  }));
  const conditions: Condition[] = wanted.map(word => [
    fragmentsOf(word),
    ...named.filter(({ words }) => has(words, word)).map(({ user }) => [mentionFragment(user)]),
  ]);
  if (filter.author) conditions.push(keysOf(session, filter.author.address).map(key => [authorFragment(key)]));
  if (filter.mentions) conditions.push([...keysOf(session, session.self), ALL].map(user => [mentionFragment(user)]));
  return conditions;
}

/** Returns the sort positions of messages with an unsent edit, which is displayed but not yet indexed. */
async function beingEdited({ store: { db, tables } }: Session, chat: ChatId): Promise<string[]> {
  const outbox = tables.outgoing.peekAll();
  const targets = outbox.flatMap(one => (one.chat === chat && one.content.type === EDIT ? one.content.target : []));
  const stored = await Promise.all(targets.map(id => db.message(tables.chat.requiredNumber(chat), id)));
  return stored.flatMap(message => (message ? orderOf(message) : []));
}

/** The time of the oldest message that this device has of some chats. */
async function oldestOf({ store: { db, tables }, env }: Session, chats: readonly ChatId[]): Promise<Time> {
  const first = await Promise.all(chats.map(id => db.messagesAfter(tables.chat.requiredNumber(id), '', 1)));
  return first.flat().reduce((oldest, { hlc }) => Math.min(oldest, timeOf(hlc)), env.now());
}

/** Adds the newest stored messages that match to `result`, as long as this search is the current one. */
export async function searchMessages(
  parts: MessageSearchParts,
  chats: readonly Conversation[],
  result: Signal<Found | undefined>,
  isCurrent: () => boolean,
): Promise<void> {
  if (!isCurrent()) return;
  const { session, contents } = parts;
  const { db, tables } = session.store;
  const found = (): Found => required(result.peek(), 'search');
  const { text, filter } = found();
  const authors = filter.author && keysOf(session, filter.author.address);
  const wanted = wantedBy(text);
  const conditions = conditionsOf(parts, wanted, filter);
  // A dialog is searched with those that it continues.
  const searched = chats
    .filter(({ peer }) => !authors || !peer || authors.includes(peer.address) || authors.includes(session.self))
    .flatMap(chat => [chat.id, ...parts.successors.earlier(chat.id).peek()].map(id => ({ chat, id })));
  const isTooOld = (order: string): boolean => {
    const { capped, messages } = found();
    return capped === true && timeOf(hlcOf(order)) < required(messages.at(-1), 'hit').message.time;
  };

  // Punctuation alone finds nothing.
  for (const { chat, id } of wanted.length > 0 || !text.trim() ? searched : []) {
    const number = tables.chat.requiredNumber(id);
    const candidates = new Set(await beingEdited(session, id));
    for await (const orders of candidatesIn(db, number, conditions)) {
      if (!isCurrent()) return;
      for (const order of orders) candidates.add(order);
    }
    if (!isCurrent()) return;
    const left = [...candidates].sort();
    while (left.length > 0 && !isTooOld(required(left.at(-1), 'order'))) {
      const newest = left.splice(-MAX_MESSAGES).filter(order => !isTooOld(order));
      const messages = await messagesAt(db, number, newest.reverse());
      await parts.messages.loadFacts(id);
      if (!isCurrent()) return;
      const hits = messages.flatMap(message => {
        const view = (!authors || authors.includes(message.author)) && contents.view(id, message);
        const isHit = view && (!filter.mentions || view.mentionsUser) && matches(parts, view, wanted);
        return isHit ? { chat, message: contents.messageOf(message, view) } : [];
      });
      if (hits.length > 0) result.value = withHits(found(), hits);
    }
  }
  const isEmpty = isCurrent() && found().messages.length === 0;
  const since = isEmpty
    ? await oldestOf(
        session,
        searched.map(({ id }) => id),
      )
    : undefined;
  if (isCurrent()) result.value = { ...found(), searching: false, since };
}

function withHits(found: Found, hits: Found['messages']): Found {
  const all = [...found.messages, ...hits].sort((a, b) => b.message.time - a.message.time);
  return { ...found, capped: found.capped || all.length > MAX_MESSAGES, messages: all.slice(0, MAX_MESSAGES) };
}
