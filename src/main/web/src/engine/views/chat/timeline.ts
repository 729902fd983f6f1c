import { computed, type ReadonlySignal } from '@preact/signals';
import type { Message } from '../../../model';
import { required } from '../../base/errors';
import { deriveIsolated } from '../../base/isolation';
import type { QuoteSource } from '../../features/feature';
import { DAY } from '../../base/time';
import { DELETE } from '../../protocol/content';
import { laterHlc, timeOf } from '../../protocol/records';
import { isHeld, isOfShownType } from '../../store/chat-state';
import type { Message as Stored, Outgoing } from '../../store/documents';
import { progressOf } from '../delivery';
import { Gaps } from '../gaps';
import { Notices } from './notices';
import type { Receipts } from './receipts';
import type { ChatScope, Parts } from './scope';

/** After this time, a message is no longer shown as waiting for its key, which is unlikely to arrive. */
const WAIT_FOR_KEY_MS = 7 * DAY;

const missingBefore = ({ id, author, own, time }: Message): Message => ({
  id: `missing-${id}`,
  author,
  own,
  time,
  content: { type: 'missing' },
  encrypted: false,
});

/** Merges the stored messages of the window, the notices and the outbox into the rows of a chat. */
export class Timeline {
  private readonly notices: Notices;
  private readonly gaps: Gaps;
  private readonly views = new WeakMap<Stored, ReadonlySignal<Message | undefined>>();

  readonly messages = computed<readonly Message[]>(() => {
    const { outgoing } = this.parts.session.store.tables;
    const chat = this.scope.peek();
    const stored = this.scope.window.messages.value.filter(message => this.rowOf(message).value);
    const sent = new Set(stored.map(message => message.local));
    const past = stored.flatMap(message => {
      const shown = this.rowOf(message).value;
      return shown && this.gaps.before.value.has(message.id) ? [missingBefore(shown), shown] : (shown ?? []);
    });
    const waiting = outgoing
      .all()
      .filter(
        one => one.chat === this.scope.id && isOfShownType(one.content) && !sent.has(one.id) && !isHeld(chat, one),
      );
    const lines = this.notices.among(stored);
    const all = lines.length > 0 ? [...past, ...lines].sort((a, b) => a.time - b.time) : past;
    return this.scope.view.later.value ? all : [...all, ...waiting.map(one => this.showOutgoing(one))];
  });

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Parts,
    private readonly quotes: QuoteSource,
    private readonly receipts: Pick<Receipts, 'deliveryOf'>,
  ) {
    this.notices = new Notices(scope, parts);
    this.gaps = new Gaps(scope.id, scope.window.messages, parts);
  }

  close(): void {
    this.gaps.close();
  }

  private rowOf(message: Stored): ReadonlySignal<Message | undefined> {
    if (!this.views.has(message)) {
      // A signal per message, so that an outbox change does not recompute the other messages.
      const unsent = computed(() => this.parts.contents.unsent(message));
      this.views.set(
        message,
        computed(() => deriveIsolated(this.parts.session.env, () => this.showStored(message, unsent.value))),
      );
    }
    return required(this.views.get(message), 'view');
  }

  private showStored(message: Stored, unsent: readonly Outgoing[]): Message | undefined {
    const { contents } = this.parts;
    const view = contents.view(this.scope.id, message, unsent);
    if (!view) return undefined;
    const shown = contents.messageOf(message, view, id => this.quotes.quote(id));
    if (view.state !== 'shown') return shown;
    const { problem, content } = unsent.findLast(one => one.problem) ?? {};
    const change = content?.type === DELETE ? 'delete' : 'edit';
    return {
      ...shown,
      ...(this.hasWaitedLong(message) && { content: { type: 'closed', reason: 'unavailable' } }),
      ...(shown.own && {
        delivery: problem ? { state: 'failed', problem, change } : this.receipts.deliveryOf(message),
      }),
    };
  }

  private hasWaitedLong({ closed, hlc }: Stored): boolean {
    const since = laterHlc(hlc, this.scope.peek().joined ?? '0');
    return closed === 'waiting' && this.parts.session.env.now() - timeOf(since) > WAIT_FOR_KEY_MS;
  }

  private showOutgoing(outgoing: Outgoing): Message {
    const { id, time } = outgoing;
    const { contents } = this.parts;
    return {
      id,
      author: this.parts.people.at(this.parts.session.self).value,
      own: true,
      time,
      ...contents.shown(outgoing.content, contents.viewOfOutgoing(outgoing), quoted => this.quotes.quote(quoted)),
      encrypted: true,
      delivery: progressOf(outgoing, this.parts.status.value.state !== 'live', this.parts.files.uploaded(outgoing)),
    };
  }
}
