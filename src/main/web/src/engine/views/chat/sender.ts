import { computed } from '@preact/signals';
import type { Draft, MessageId } from '../../../model';
import { TEXT } from '../../protocol/content';
import { backInList } from '../../store/chat-state';
import type { Outgoing } from '../../store/documents';
import { filesToSend, markupOf, newOutgoing } from '../../store/messages/outgoing';
import { idOf } from '../../store/messages/stored';
import { changesOf, discard } from '../../sync/outbox';
import type { ChatScope, Parts } from './scope';

/** Puts new messages into the outbox, and retries or discards failed ones. */
export class Sender {
  readonly refused = computed(() => this.scope.get().refused);

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'conversation' | 'files' | 'session'>,
  ) {}

  async send({ text, replyTo, files, extensions, ...markup }: Draft): Promise<MessageId> {
    const replied = replyTo && this.scope.window.messages.peek().find(message => message.local === replyTo);
    const outgoing = newOutgoing(this.parts.session.env, this.scope.id, {
      type: TEXT,
      text,
      extensions,
      ...markupOf(markup),
      replyTo: replied ? replied.id : replyTo,
      timer: this.parts.conversation.peek().timer,
    });
    await this.parts.files.send(outgoing, files);
    await this.scope.change(old => ({ ...backInList(old, this.parts.session.env.now()), accepted: true }));
    return outgoing.id;
  }

  dismissRefused(): void {
    this.parts.session.background(this.scope.change(old => ({ ...old, refused: undefined })));
  }

  /** The ids of the failed edits and deletes of a message. */
  private failedChanges(id: MessageId): string[] {
    const { session } = this.parts;
    const target = this.scope.window.messages.peek().find(message => idOf(message) === id)?.id ?? id;
    return changesOf(session, target).filter(one => session.store.tables.outgoing.peekRequired(one).problem);
  }

  async retry(message: MessageId): Promise<void> {
    if (await this.parts.files.retry(message)) return;
    const again = (old?: Outgoing) => old && { ...old, problem: undefined, uploaded: undefined };
    const ids = [message, ...this.failedChanges(message)];
    await this.parts.session.store.tables.outgoing.changeAll(new Map(ids.map(id => [id, again])));
  }

  async discard(message: MessageId): Promise<boolean> {
    const take = (id: string): Promise<boolean> =>
      discard(this.parts.session, id, one => Boolean(one.problem ?? (filesToSend(one) && !one.signed)));
    const changes = this.failedChanges(message);
    const isGone = await take(message);
    for (const id of changes) await take(id);
    return isGone;
  }
}
