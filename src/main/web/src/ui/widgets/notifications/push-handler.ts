/** Turns pushes into notifications, in the service worker. Every push shows something, or Safari ends the subscription. */
import { notificationIcons, pushCache, scopedName } from '../../../base-url';
import { type Environment, timeoutSignal } from '../../../engine/base/environment';
import { reportIfUnexpected, tolerate } from '../../../engine/base/errors';
import { Queue } from '../../../engine/base/queue';
import { PushReader, type WireNotification } from '../../../engine/views/push/push-reader';
import { type Notified, receiveInBackground } from '../../../engine/worker-replica';
import { soundOptions } from '../../../workarounds';
import { t } from '../../shared/texts';
import { mayRing } from './alert-limit';
import { notificationText } from './notification-text';
import { confirmTestPush, takeTestMarker } from './test-push';
import { loadLanguage } from './worker-language';

/** The timeout for handling a push, for which browsers give a service worker little time. */
const TIMEOUT_MS = 8_000;
/** The timeout for storing the new messages afterwards. */
const RECEIVE_TIMEOUT_MS = 15_000;
/** The cache key of the ids that were already notified, so that a dismissed notification does not return. */
const ANNOUNCED_KEY = 'announced';

const idOf = ({ msg_id, hlc }: WireNotification): string => msg_id ?? hlc;

/** The result of handling one push. */
interface Outcome {
  /** The tags of the notifications that were shown. */
  readonly shown: Set<string>;
  /** The chats of the notified messages. */
  readonly chats: Notified[];
  hasRung: boolean;
  /** Set when it is certain that nothing new was left out. */
  isComplete: boolean;
  /** How many chats have unread messages, as far as the node has said. */
  unreadChats: number;
}

export class PushHandler {
  /** The tag of the generic notification "New messages". */
  readonly generalTag: string;
  private readonly notifying = new Queue();
  /** A queue of its own, so that storing delays no notification. */
  private readonly receiving = new Queue();

  constructor(
    private readonly env: Environment,
    private readonly registration: Pick<ServiceWorkerRegistration, 'showNotification' | 'getNotifications'>,
    private readonly base: URL,
    private readonly isPageVisible: () => Promise<boolean>,
    private readonly database = scopedName('parley', base),
  ) {
    this.generalTag = scopedName('new', base);
  }

  /** Handles a push: shows its notification, and then stores the new messages. */
  async handle(): Promise<void> {
    await this.receive(await this.notify());
  }

  /**
   * Shows the notifications of a push, and returns their chats. Pushes are serialized, so that an older message never
   * replaces a newer one.
   */
  notify(end = timeoutSignal(this.env, TIMEOUT_MS)): Promise<Notified[]> {
    const late = new Promise(resolve => end.addEventListener('abort', resolve));
    return this.notifying.run(async () => {
      await Promise.race([loadLanguage(this.base).catch(tolerate(this.env)), late]);
      const outcome: Outcome = { shown: new Set(), chats: [], hasRung: false, isComplete: false, unreadChats: 0 };
      const isTest = await takeTestMarker(this.base, this.env.now()).catch(() => false);
      if (isTest) await this.showTest(outcome);
      const work = PushReader.use(this.env, this.database, this.base, end, reader =>
        this.showNotifications(reader, outcome),
      );
      await Promise.race([work.catch(tolerate(this.env)), late]);
      if (!isTest && (outcome.shown.size === 0 || !outcome.isComplete)) await this.showGeneral(outcome);
      if (!isTest) await this.setBadge(outcome);
      return outcome.chats;
    });
  }

  private receive(chats: readonly Notified[]): Promise<void> {
    const context = { env: this.env, name: this.database, base: this.base };
    const deadline = timeoutSignal(this.env, RECEIVE_TIMEOUT_MS);
    return this.receiving.run(() => receiveInBackground(context, deadline, chats));
  }

  /** Subscribes again after the browser has ended its subscription. With a passphrase, only a tab can do that. */
  resubscribe(manager: PushManager): Promise<void> {
    const end = timeoutSignal(this.env, TIMEOUT_MS);
    return PushReader.use(this.env, this.database, this.base, end, reader => reader.resubscribe(manager));
  }

  private async showTest(outcome: Outcome): Promise<void> {
    await this.show(t('notifications.test.title'), { body: '', tag: this.generalTag, data: null }, true);
    outcome.shown.add(this.generalTag);
    confirmTestPush(this.base);
  }

  /** Puts a number on the app's icon. A visible tab has a better one, and corrects this one when it opens. */
  private async setBadge({ unreadChats }: Outcome): Promise<void> {
    if (await this.isPageVisible()) return;
    await globalThis.navigator?.setAppBadge?.(Math.max(1, unreadChats)).catch(() => undefined);
  }

  /** Shows new notifications, and updates those that are still displayed. */
  private async showNotifications(reader: PushReader, outcome: Outcome): Promise<void> {
    const list = await reader.list();
    outcome.unreadChats = new Set(list.map(({ chat_id }) => chat_id)).size;
    const announced = (await this.recall(ANNOUNCED_KEY)).split(' ');
    const present = await this.registration.getNotifications();
    const isNew = (one: WireNotification): boolean => !announced.includes(idOf(one));
    const shownFor = ({ chat_id, msg_id, applicant }: WireNotification) =>
      present.find(({ data }) => data === (msg_id ?? applicant ?? chat_id));
    await this.remember(ANNOUNCED_KEY, list.map(idOf).join(' '));
    // Close the notifications whose messages were read on another device, or can no longer be checked for a delete.
    for (const one of present)
      if (one.data && announced.includes(one.data) && !list.some(({ chat_id }) => chat_id === one.tag)) one.close();

    let failures = 0;
    for (const one of list.filter(isNew))
      await this.showOne(reader, one, shownFor(one), true, outcome).catch(e => {
        reportIfUnexpected(this.env, e);
        failures++;
      });
    outcome.isComplete = list.length > 0 && failures === 0;
    for (const one of list.filter(one => !isNew(one))) {
      // If nothing is new, the push is about the first of the list.
      if (shownFor(one) || (one === list[0] && outcome.shown.size === 0))
        await this.showOne(reader, one, shownFor(one), false, outcome).catch(tolerate(this.env));
    }
  }

  private async showOne(
    reader: PushReader,
    wire: WireNotification,
    old: Notification | undefined,
    isNew: boolean,
    outcome: Outcome,
  ): Promise<void> {
    // A muted chat may be listed with several mentions, the newest first.
    if (outcome.shown.has(wire.chat_id)) return;
    const pushed = await reader.read(wire);
    const isDeleted = pushed && 'message' in pushed && pushed.message.content.type === 'deleted';
    if (!pushed || (isDeleted && outcome.shown.size > 0)) return old?.close();
    const { title, source, isSilent, ...about } = notificationText(pushed, reader.showsText, this.env.now());
    if (old?.body === about.body && outcome.shown.size > 0) return;
    // Do not alert twice: a background tab has already alerted for the notifications that it shows.
    const rings =
      isNew &&
      !old &&
      !isDeleted &&
      !isSilent &&
      !outcome.hasRung &&
      (await mayRing(this.base, source, this.env.now()));
    await this.show(title, about, rings);
    outcome.shown.add(about.tag);
    if ('message' in pushed) outcome.chats.push(wire);
    outcome.hasRung ||= rings;
  }

  private async showGeneral({ isComplete, hasRung }: Outcome): Promise<void> {
    const tag = this.generalTag;
    const rings = !isComplete && !hasRung && (await mayRing(this.base, '', this.env.now()));
    await this.show(t('notifications.pushed'), { body: '', tag, data: null }, rings);
    // Without read receipts, the node does not know what the user has just read in an open tab.
    if (isComplete && (await this.isPageVisible()))
      for (const one of await this.registration.getNotifications({ tag })) one.close();
  }

  private async show(
    title: string,
    about: { body: string; tag: string; data: string | null },
    rings: boolean,
  ): Promise<void> {
    const options = { ...about, ...soundOptions(rings), ...notificationIcons(this.base) };
    await this.registration.showNotification(title, options);
    // Not every browser replaces a notification that has the same tag.
    const all = await this.registration.getNotifications({ tag: about.tag });
    const newest = all.findLast(({ body, data }) => body === about.body && data === about.data);
    for (const one of all) if (newest && one !== newest) one.close();
  }

  private recall(key: string): Promise<string> {
    return caches
      .match(key, { cacheName: pushCache(this.base) })
      .then(found => found?.text() ?? '')
      .catch(() => '');
  }

  /** Caches a value, best-effort. If the storage is full, notifications may repeat. */
  private remember(key: string, text: string): Promise<void> {
    return caches
      .open(pushCache(this.base))
      .then(cache => cache.put(key, new Response(text)))
      .catch(() => undefined);
  }
}
