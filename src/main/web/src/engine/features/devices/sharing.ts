/** Syncs the device map with the user's other devices. Runs only in the leader tab. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import type { Time } from '../../../model';
import { hex } from '../../base/bytes';
import type { Cancel } from '../../base/environment';
import { required } from '../../base/errors';
import { DAY } from '../../base/time';
import { LAST } from '../../protocol/cursors';
import { dialogId } from '../../protocol/records';
import { idOf, inMessages, Kind, MAX_AHEAD_MS } from '../../protocol/shared-entries';
import { require } from '../../protocol/wire';
import type { Edit } from '../../store/database';
import type { StoredEntry } from '../../store/documents';
import { inventoryOf } from '../../store/inventory';
import type { Messages } from '../../store/messages/messages';
import type { Status } from '../../store/status';
import { type Chats, newChat } from '../../sync/chats';
import { announcedSecret, publicKeyOfSecret } from '../../sync/e2ee/own-key';
import type { History } from '../../sync/history';
import { isComplete } from '../../sync/history-state';
import type { Ingest } from '../../sync/ingest';
import { newPerson, type People } from '../../sync/people';
import { isFormerDialog, type Session } from '../../sync/session';
import type { Deletions } from '../deletions';
import { MuteUploader } from '../push/mutes';
import { applyDeletedMessage } from './deleted-messages';
import type { DeviceList } from './device-list';
import type { DeviceMap } from './device-map';
import { addressIn, CHAT_FIELDS, chatIn, PERSON_FIELDS, SETTING_FIELDS } from './fields';
import { Mirror } from './mirror';
import { sendEntries } from './send';

/** Changes within this window are batched into one message. */
export const BATCH_MS = 500;
const CHECK_MS = 10 * 60_000;
const MAX_BACKOFF_MS = 60_000;
/**
 * How far ahead a message may be signed. It must postdate its newest entry, but nodes reject times far in the future.
 */
const SIGN_AHEAD_MS = 2_000;
const PAGE = 500;
const MAX_PAGES = 20;

const isTimer = ({ kind }: StoredEntry): boolean => kind === Kind.timer;

export interface SharingParts {
  readonly session: Session;
  readonly status: ReadonlySignal<Status>;
  readonly chats: Chats;
  readonly deletions: Deletions;
  readonly history: History;
  readonly ingest: Ingest;
  readonly messages: Messages;
  readonly people: People;
}

export class Sharing {
  private readonly stops: (() => void)[] = [];
  private readonly mutes: MuteUploader;
  /** On the monotonic clock. */
  private timersPausedUntil = 0;
  private readonly mirrors: readonly Pick<Mirror<never>, 'revision' | 'collect' | 'apply'>[];

  constructor(
    private readonly parts: SharingParts,
    private readonly map: DeviceMap,
    private readonly devices: DeviceList,
    private readonly end: AbortSignal,
  ) {
    const { store, self } = parts.session;
    this.mutes = new MuteUploader(parts.session, end);
    this.mirrors = [
      // Apply blocks first, so that a dialog with a blocked person never flashes in the chat list.
      new Mirror(store, {
        type: 'person',
        fields: PERSON_FIELDS,
        keyOf: ({ address }) => address.slice(2),
        idOf: key => (addressIn(key) === self ? undefined : addressIn(key)),
        create: key => newPerson(required(addressIn(key), 'address')),
      }),
      new Mirror(store, {
        type: 'chat',
        // The user's own dialog carries the device map. It is listed as a chat only after the first note to self.
        fields: CHAT_FIELDS.map((field): typeof field =>
          field.kind === Kind.accepted
            ? { ...field, read: (chat, now) => (chat.peer === self && !chat.last ? undefined : field.read(chat, now)) }
            : field,
        ),
        keyOf: ({ id, peer }) => peer?.slice(2) ?? id,
        idOf: key => chatIn(key, self),
        create(key) {
          const peer = addressIn(key);
          return peer ? newChat(dialogId(self, peer), { kind: 'dm', peer }, parts.session.env.now()) : undefined;
        },
        // The entries of a dialog of a former key belong to the dialog that continues it.
        isUnsettled: chat => chat.deleting !== undefined || isFormerDialog(chat, parts.session),
      }),
      new Mirror(store, {
        type: 'settings',
        fields: SETTING_FIELDS,
        keyOf: () => '',
        idOf: () => 'settings',
        create: () => ({}),
      }),
    ];
  }

  private get tables() {
    return this.parts.session.store.tables;
  }

  start(): void {
    if (this.end.aborted) return;
    const { entry, node, account } = this.tables;
    const compare = this.job(() => this.compare(), 0);
    const exchange = this.job(async () => {
      await this.exchange();
      // An entry that supersedes one from a fast clock has a future timestamp, and is sent once that time is reached.
      if (this.map.stored().some(({ time, sent }) => sent === 0 && time > this.parts.session.env.now())) exchange();
    }, BATCH_MS);
    const entries = computed(() => entry.ids.value.map(id => entry.get(id)));
    const connection = computed(() => {
      const { state, messageDays } = this.parts.status.value;
      const { epoch, listed } = node.get('current') ?? {};
      return [
        state,
        messageDays,
        epoch,
        listed,
        account.get('me')?.identityTs,
        announcedSecret(this.parts.session),
      ].join();
    });
    this.stops.push(
      this.parts.session.env.every(CHECK_MS, () => exchange()),
      entries.subscribe(() => exchange()),
      // Nodes must learn the new key of a blocked person.
      this.parts.session.store.personMap.subscribe(() => exchange()),
      // Sync at once on connecting, so that a new device gets its blocks and chats without delay.
      connection.subscribe(() => exchange(0)),
      effect(() => {
        this.mirrors.forEach(({ revision }) => revision.value);
        void entries.value;
        compare();
      }),
    );
    this.end.addEventListener('abort', () => this.stops.forEach(stop => stop()));
  }

  /** Returns a function that schedules `work`. Runs never overlap, and a failed run is retried. */
  private job(work: () => Promise<void>, delayMs: number): (ms?: number) => void {
    let cancelTimer: Cancel | undefined;
    let last = Promise.resolve();
    let failures = 0;
    const run = async (): Promise<void> => {
      cancelTimer = undefined;
      if (this.end.aborted) return;
      const running = work();
      this.parts.session.background(running);
      await running.then(
        () => void (failures = 0),
        () => ask(Math.min(MAX_BACKOFF_MS, 1_000 * 2 ** failures++)),
      );
    };
    const ask = (ms = delayMs): void => {
      if (this.end.aborted || (cancelTimer !== undefined && ms > 0)) return;
      cancelTimer?.();
      cancelTimer = this.parts.session.env.after(ms, () => void (last = last.then(run)));
    };
    this.stops.push(() => cancelTimer?.());
    return ask;
  }

  /** Reconciles documents and entries. This works offline, so an offline change gets its true timestamp. */
  private async compare(): Promise<void> {
    const { deletions, messages, session } = this.parts;
    for (const mirror of this.mirrors) {
      await mirror.collect();
      const applied = await messages.changeFacts(() =>
        mirror.apply(this.map.stored().filter(({ pending }) => pending)),
      );
      const deleted = applied
        .filter(({ kind }) => kind === Kind.deleted)
        .map(({ key }) => required(chatIn(key, session.self), 'chat'));
      session.background(deletions.finish(deleted));
    }
    for (const entry of this.map.stored())
      if (entry.pending && entry.kind === Kind.deletedMessage) await applyDeletedMessage(this.parts, entry);
  }

  private async exchange(): Promise<void> {
    if (this.parts.status.peek().state !== 'live' || !announcedSecret(this.parts.session)) return;
    await this.read();
    this.mutes.tell(this.map.stored());
    await this.devices.announce();
    await this.send().finally(() => this.findNames());
  }

  /** Waits until this device has all of the user's own dialog, so that it sends nothing that is outdated. */
  private async read(): Promise<void> {
    const { session, chats, history, ingest } = this.parts;
    const { db, epoch } = session.store;
    const key = hex(
      publicKeyOfSecret(required(this.tables.account.peekRequired('me').secret, 'secret')).subarray(0, 16),
    );
    const now = { epoch: epoch.peek(), key };
    const { read } = this.tables.device.peekRequired('this');
    if (read && read.epoch === now.epoch && read.key === key) return;
    const { id } = await chats.dialog(session.self);
    for (let pages = 0; !isComplete(session, this.tables.chat.peekRequired(id)); pages++) {
      // Bound the pagination against a hostile node. The next run resumes after a backoff.
      require(pages < MAX_PAGES, 'a dialog of a bounded size');
      await history.fetchEarlier(id, PAGE);
    }
    await ingest.openWaiting(id);
    // Entries may need resending: those encrypted with a replaced secret are ignored, and an admin may have purged the
    // user's messages.
    const isEmpty = (await inventoryOf(db, this.tables.chat.requiredNumber(id), '', LAST)).length === 0;
    if (read && (read.key !== key || isEmpty))
      await this.editAll(this.map.stored(), old => (old.sent ? { ...old, sent: 0 } : old));
    await this.tables.device.change('this', old => old && { ...old, read: now });
  }

  /** Sends the unsent entries, or all entries if some would soon expire on the nodes. */
  private async send(): Promise<void> {
    const now = this.parts.session.env.now();
    // Find the entries that were created while the device's clock was far ahead.
    const misdated = this.map.stored().filter(({ time, sent }) => sent === 0 && time > now + MAX_AHEAD_MS);
    await this.editAll(misdated, old => ({ ...old, time: now }));
    const all = this.map.stored().filter(({ time }) => time <= now + SIGN_AHEAD_MS);
    if (this.isAlone(all)) return;
    const retentionMs = (this.parts.status.peek().messageDays || Infinity) * DAY;
    const isOld = (sent: Time): boolean => sent > 0 && now - sent >= retentionMs / 2;
    const due = all.some(({ sent }) => isOld(sent)) ? all : all.filter(({ sent }) => sent === 0);
    // The other user of a dialog can change its timer at will, and must not make this device sign a message each time.
    if (due.every(isTimer) && this.parts.session.env.monotonic() < this.timersPausedUntil) return;
    for (const entries of inMessages(due))
      await this.map.carried(entries, await sendEntries(this.parts.session, entries));
    if (due.some(isTimer)) this.timersPausedUntil = this.parts.session.env.monotonic() + CHECK_MS;
  }

  /** Whether sending can be skipped, because the account is new and has nothing that a later device would need. */
  private isAlone(entries: readonly StoredEntry[]): boolean {
    return this.tables.account.peekRequired('me').madeHere && entries.length === 1;
  }

  private async editAll(entries: readonly StoredEntry[], edit: (old: StoredEntry) => StoredEntry): Promise<void> {
    const edits = entries.map((entry): [string, Edit<'entry'>] => [idOf(entry), old => old && edit(old)]);
    if (edits.length > 0) await this.tables.entry.changeAll(new Map(edits));
  }

  /** Fetches missing names. The node's chat list covers only the people whose messages it still stores. */
  private async findNames(): Promise<void> {
    if (!this.tables.node.at('current').peek()?.listed) return;
    const named = this.map
      .stored()
      .filter(({ kind, value }) => value && (kind === Kind.accepted || kind === Kind.blocked))
      .flatMap(({ key }) => addressIn(key) ?? []);
    await this.parts.people.askAll(named.filter(address => !this.tables.person.at(address).peek()?.asked));
  }
}
