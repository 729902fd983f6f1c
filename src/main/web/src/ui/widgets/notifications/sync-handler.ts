/** Handles Background Sync events in the service worker, and notifies the user of what could not be sent. */
import { notificationIcons, scopedName } from '../../../base-url';
import { type Environment, timeoutSignal, within } from '../../../engine/base/environment';
import { ExpectedError, reportIfUnexpected, tolerate } from '../../../engine/base/errors';
import { Queue } from '../../../engine/base/queue';
import { sendInBackground } from '../../../engine/worker-replica';
import type { ChatId } from '../../../model';
import { t } from '../../shared/texts';
import { loadLanguage } from './worker-language';

/** Chromium ends a sync event after three minutes, and the notification must be shown before that. */
const TIMEOUT_MS = 150_000;
const LANGUAGE_TIMEOUT_MS = 5_000;

/** Precedes the chat id in the notification's tag, so that an incoming message does not replace the notification. */
export const UNSENT_TAG = 'unsent:';

export class SyncHandler {
  private readonly queue = new Queue();

  constructor(
    private readonly env: Environment,
    private readonly registration: Pick<ServiceWorkerRegistration, 'showNotification'>,
    private readonly base: URL,
    private readonly isPageVisible: () => Promise<boolean>,
    private readonly database = scopedName('parley', base),
  ) {}

  /** Sends the outbox. Rejects if messages remain, which makes the browser retry unless this was the last chance. */
  async handle(isLastChance: boolean, deadline = timeoutSignal(this.env, TIMEOUT_MS)): Promise<void> {
    try {
      const { pending, failed } = await this.queue.run(() =>
        sendInBackground({ env: this.env, name: this.database, base: this.base }, deadline),
      );
      for (const chat of new Set([...failed, ...(isLastChance ? pending : [])])) await this.notify(chat);
      if (pending.length > 0) throw new ExpectedError('the outbox is not empty');
    } catch (e) {
      reportIfUnexpected(this.env, e);
      throw e;
    }
  }

  private async notify(chat: ChatId): Promise<void> {
    if (Notification.permission !== 'granted' || (await this.isPageVisible())) return;
    await within(this.env, LANGUAGE_TIMEOUT_MS, loadLanguage(this.base).catch(tolerate(this.env)));
    const options = { body: t('unsent.retry'), tag: UNSENT_TAG + chat, ...notificationIcons(this.base) };
    await this.registration.showNotification(t('unsent'), options);
  }
}
