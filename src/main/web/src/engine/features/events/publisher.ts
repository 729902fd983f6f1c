/**
 * Keeps one invariant in each group: every part of an unfinished event's state is in a recent record that the nodes
 * have, and that every member can decrypt. A join, a purge, a lost record, a deleted chat or the retention breaks it,
 * and a publication restores it. The job stores no progress, so it can be interrupted at any point.
 */
import { computed } from '@preact/signals';
import type { ChatId, Time } from '../../../model';
import { byteAt } from '../../base/bytes';
import { required } from '../../base/errors';
import { computedList } from '../../base/signals';
import { HOUR } from '../../base/time';
import { type Content, DELETE, type Publication } from '../../protocol/content';
import { type ChatFacts, isPurged, mayAmend, NOW, personOf } from '../../protocol/conversation/chat-facts';
import { orderOf } from '../../protocol/cursors';
import type { Audience } from '../../protocol/e2ee/audience';
import { isCurrentKey } from '../../protocol/e2ee/key-rules';
import { type GroupState, memberSince, membershipsOf, membersOf } from '../../protocol/group';
import { timeOf } from '../../protocol/records';
import { isDeleted } from '../../store/chat-state';
import { coveredPeriods } from '../../store/coverage';
import type { Chat } from '../../store/documents';
import { knownAmong } from '../../store/inventory';
import { newOutgoing } from '../../store/messages/outgoing';
import { attemptsOf, viewOf } from '../../store/messages/stored';
import { ChatJobs } from '../../sync/chat-jobs';
import { cutoffOf } from '../../sync/history-state';
import { changesOf } from '../../sync/outbox';
import type { JobContext } from '../feature';
import { isGroupInSync, renewalDueBefore } from '../renewal';
import { snapshotOf, type Source } from './snapshot';
import { isInSchedule, StoredEvents } from './stored-events';

/** The pause after a publication. It doubles for as long as another one is due although the members are the same. */
const FIRST_BACKOFF_MS = 2_000;
/**
 * All but the user who has added the newest member wait for this time, and up to as long again. Otherwise each device
 * would create a chat key after a join, and each organizer would publish the same.
 */
const DELAY_MS = 3_000;

interface Backoff {
  readonly ms: number;
  /** On the monotonic clock. */
  readonly until: number;
  /** The number of the group's authorized ops at the time. */
  readonly ops: number | undefined;
}

/** The HLC timestamp at which a former member has last come back. She may have deleted the chat meanwhile. */
function lastReturnTo(group: GroupState): bigint {
  const returns = [...membersOf(group).keys()].flatMap(user => {
    const since = memberSince(group, user);
    return membershipsOf(group, user).some(({ from }) => from < since) ? since : [];
  });
  return returns.reduce((a, b) => (b > a ? b : a), 0n);
}

export class Publisher {
  private readonly stored: StoredEvents;
  /** The groups in which a publication was due at the last check. */
  private readonly backoffs = new Map<ChatId, Backoff>();

  constructor(
    private readonly context: JobContext,
    private readonly end: AbortSignal,
  ) {
    this.stored = new StoredEvents(context.session.store);
  }

  private get tables() {
    return this.context.session.store.tables;
  }

  /** Checks a group whenever its members or its events may have changed, until `end`. */
  start(): void {
    const { context, end } = this;
    const { store } = context.session;
    const jobs = new ChatJobs(context.session, end, id => this.check(id));
    const versions = computedList(() =>
      this.tables.chat
        .all()
        .filter(({ id, hasAmendable, deleting }) => hasAmendable && !deleting && isGroupInSync(context, id))
        .map(({ id, derivedFrom, publishedAfterDelete }) => [id, derivedFrom?.all, publishedAfterDelete].join(' ')),
    );
    const checkAll = (): void => versions.peek().forEach(version => jobs.run(version.replace(/ .*/, '')));
    const rosterOps = computed(() => {
      const roster = this.tables.network.get('current')?.roster?.id;
      return roster && this.tables.group.get(roster)?.ops;
    });
    const stops = [
      ...[versions, rosterOps, store.purges, store.personMap, store.messageDays].map(input =>
        input.subscribe(checkAll),
      ),
      store.onMessages(({ chat, added, changed }) => {
        if ([...added, ...changed].some(({ digest }) => digest)) jobs.run(chat);
      }),
      this.stored.close,
    ];
    end.addEventListener('abort', () => stops.forEach(stop => stop()));
  }

  /** Publishes what is due in a group, and returns when to check again. */
  private async check(id: ChatId): Promise<number | undefined> {
    const { session, history } = this.context;
    const { env } = session;
    if (!isGroupInSync(this.context, id)) return undefined;
    if (this.backoffs.get(id)?.ops !== this.opCountOf(id)) this.backoffs.delete(id);
    const backoff = this.backoffs.get(id);
    if (backoff && backoff.until > env.monotonic()) return backoff.until - env.monotonic();
    await this.stored.load(id);
    await this.reauthorize(id);
    await this.repeatDeletes(id);

    const due = await this.dueIn(id);
    if (due.length === 0) {
      this.backoffs.delete(id);
      return this.msUntilNextCheck(id);
    }
    const hasEvent = due.some(({ original }) => original);
    if (!backoff && !(hasEvent && this.hasAddedNewestMember(id)))
      return this.pause(id, DELAY_MS * (1 + byteAt(env.random(1), 0) / 256));
    // The event stream may not have delivered a delete yet, or another organizer's publication.
    if (hasEvent) await history.resync(id);
    const stillDue = hasEvent ? await this.dueIn(id) : due;
    const unqueued = stillDue.filter(({ target }) => changesOf(session, target).length === 0);
    await this.enqueue(id, unqueued);
    return this.pause(id, backoff ? Math.min(HOUR, 2 * backoff.ms) : FIRST_BACKOFF_MS);
  }

  private opCountOf(id: ChatId): number | undefined {
    return this.tables.chat.peekRequired(id).derivedFrom?.counting;
  }

  private hasAddedNewestMember(id: ChatId): boolean {
    const { group, self } = this.context.messages.facts(id);
    return group?.memberships.reduce((a, b) => (b.from > a.from ? b : a)).addedBy === self;
  }

  private pause(id: ChatId, ms: number): number {
    this.backoffs.set(id, { ms, until: this.context.session.env.monotonic() + ms, ops: this.opCountOf(id) });
    return ms;
  }

  /** A response from a device whose clock is ahead can be published only when its time has come. */
  private msUntilNextCheck(id: ChatId): number {
    const now = this.context.session.env.now();
    const records = this.stored.inChat(id).flatMap(message => message.changes ?? []);
    return records.reduce(
      (ms, { ts }) => (ts > now - FIRST_BACKOFF_MS ? Math.min(ms, ts - now + FIRST_BACKOFF_MS) : ms),
      HOUR,
    );
  }

  private async dueIn(id: ChatId): Promise<Publication[]> {
    const { session, audiences } = this.context;
    const { env, store } = session;
    const [chat, facts] = [this.tables.chat.peekRequired(id), await this.factsOf(id)];
    // The user's other devices do not fetch what she has deleted together with the chat.
    const isDeletedByUser = (one: Source): boolean => isDeleted(chat, one);
    const snapshots = this.stored
      .inChat(id)
      .filter(message => isInSchedule(chat, facts, message))
      .flatMap(message => snapshotOf(message, facts, env.now()) ?? [])
      .filter(({ lastPosted }) => this.hasAllSince(chat, lastPosted))
      .filter(({ sources, request }) => sources.length > 0 || request?.sources.every(isDeletedByUser));
    if (snapshots.length === 0) return [];
    const all = snapshots.flatMap(({ sources }) => sources.flat());
    const keys = await this.keysOfAllMembers(id, all, await audiences.of(chat));
    const atNode = await knownAmong(store.db, this.tables.chat.requiredNumber(id), all.map(orderOf));
    const dueBefore = renewalDueBefore(store);
    const lastReturn = lastReturnTo(required(facts.group, 'group'));
    const isAvailable = (one: Source): boolean =>
      one.ts >= dueBefore &&
      BigInt(one.hlc) >= lastReturn &&
      keys.has(one.keyId) &&
      atNode.has(orderOf(one)) &&
      !isPurged(facts, one) &&
      !isDeletedByUser(one);
    return snapshots.flatMap(({ sources, publications, request }) => [
      ...(sources.every(ofPart => ofPart.some(isAvailable)) ? [] : publications),
      ...(request?.sources.every(isDeletedByUser) ? [request.publication] : []),
    ]);
  }

  /** The user's blocks are private, and must not take an event from the group. */
  private async factsOf(id: ChatId): Promise<ChatFacts> {
    return { ...(await this.context.messages.loadFacts(id)), blocked: () => false };
  }

  /** Whether no message since a time, such as a delete or a restore, has expired before this device could fetch it. */
  private hasAllSince({ joined = '0' }: Chat, time: Time): boolean {
    const { session } = this.context;
    const cutoff = cutoffOf(session);
    if (time >= cutoff) return true;
    return timeOf(joined) <= time && coveredPeriods(session.store).some(({ from, to }) => from <= time && to >= cutoff);
  }

  /** Returns the ids of those chat keys of the sources that every current member has, or may request. */
  private async keysOfAllMembers(
    chat: ChatId,
    sources: readonly Source[],
    audience: Audience,
  ): Promise<Set<string | undefined>> {
    const { chatKeys } = this.context;
    const used = new Set(sources.map(({ keyId }) => keyId));
    const ids = new Set<string>();
    for (const key of [...(await chatKeys.of(chat)).values()].filter(({ id }) => used.has(id))) {
      const isForAll = key.shared ? audience.history : isCurrentKey(key, audience);
      const noted = new Set(isForAll ? [] : await chatKeys.notedReaders(chat, key));
      if (isForAll || [...audience.readers].every(reader => noted.has(reader))) ids.add(key.id);
    }
    return ids;
  }

  /** Chooses the stand-ins again whose publications a new op may have authorized or invalidated. */
  private async reauthorize(id: ChatId): Promise<void> {
    const { messages } = this.context;
    const [chat, facts] = [this.tables.chat.peekRequired(id), await this.factsOf(id)];
    const hidden = this.stored.inChat(id).filter(one => one.publication && !isInSchedule(chat, facts, one));
    const ids = [...(chat.unauthorizedPublications ?? []), ...hidden.map(one => one.id)];
    if (ids.length > 0) await messages.applyPublications(id, ids);
  }

  /** Deletes an event again that a stale device has published, since a later member does not get the first delete. */
  private async repeatDeletes(id: ChatId): Promise<void> {
    const { session, messages } = this.context;
    const [chat, facts] = [this.tables.chat.peekRequired(id), await messages.loadFacts(id)];
    for (const target of chat.publishedAfterDelete ?? []) {
      const text = await session.store.db.message(this.tables.chat.requiredNumber(id), target);
      const view = text && viewOf(text, facts, session.env.now());
      // An admin's delete can be undone. The author's copy would be final, and any copy would override a missed restore.
      const mayRepeat =
        view &&
        view.state !== 'shown' &&
        (!view.admin || (personOf(facts, text.author) !== facts.self && this.hasAllSince(chat, text.ts)));
      if (mayRepeat && mayAmend(facts, { author: facts.self, hlc: NOW }, text))
        await this.enqueue(id, [{ type: DELETE, targets: attemptsOf(text), isCopy: true }]);
      await this.tables.chat.change(
        id,
        old => old && { ...old, publishedAfterDelete: old.publishedAfterDelete?.filter(one => one !== target) },
      );
    }
  }

  private async enqueue(chat: ChatId, contents: readonly Content[]): Promise<void> {
    const entries = contents.map(content => newOutgoing(this.context.session.env, chat, content));
    if (entries.length > 0) await this.tables.outgoing.changeAll(new Map(entries.map(one => [one.id, () => one])));
  }
}
