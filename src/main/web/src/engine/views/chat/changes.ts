import type { Answer, Chat, Draft, Message, MessageId, ReportOptions, Restorable } from '../../../model';
import type { FoundMessage } from '../../features/feature';
import { knownExtensions } from '../../protocol/extensions';
import type { MessageActions, Target } from '../../features/actions/messages';
import { type Text, TEXT } from '../../protocol/content';
import { actionsOn } from '../../protocol/conversation/actions';
import { NO_REACTIONS } from '../../protocol/conversation/reactions';
import { idOf } from '../../store/messages/stored';
import type { ChatScope, Parts } from './scope';

/** Resolves message ids for the user's actions, whose code is loaded lazily. */
export class Changes {
  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'actions' | 'conversation' | 'messages' | 'session'>,
  ) {}

  can({ id, author, content, encrypted, delivery }: Message): ReturnType<Chat['can']> {
    const { peer, role } = this.parts.conversation.value;
    const isText = content.type === 'text' || content.type === 'closed';
    const posted = { id, author: author.address, ts: 0, hlc: '0', type: isText ? TEXT : -1, encrypted };
    const readable: Text | undefined =
      content.type === 'text' ? { type: TEXT, text: content.text, extensions: knownExtensions(content) } : undefined;
    const isRestorable = content.type === 'deleted' ? content.isRestorable : undefined;
    const view = {
      state: 'shown',
      content: readable,
      isRestorable,
      reactions: NO_REACTIONS,
      mentionsUser: false,
    } as const;
    const actions = actionsOn(posted, view, this.parts.messages.facts(this.scope.id));
    // Check the stored role, since the local ops may not show a removal yet. A failed message can only be retried or
    // discarded.
    const changes = (peer || role) && delivery?.state !== 'failed';
    return changes ? actions : { ...actions, react: false, edit: false, delete: false, restore: false };
  }

  /** Runs an action on those of the messages that are on this device or in the outbox. */
  private async withTargets<T>(
    ids: readonly MessageId[],
    act: (actions: MessageActions, targets: [Target, ...Target[]]) => T,
  ): Promise<Awaited<T> | undefined> {
    const actions = await this.parts.actions();
    const targets: Target[] = [];
    for (const id of ids) {
      const target =
        this.scope.window.messages.peek().find(message => idOf(message) === id) ??
        this.parts.session.store.tables.outgoing.at(id).peek() ??
        (await this.scope.window.find(id));
      if (target) targets.push(target);
    }
    const [first, ...others] = targets;
    return first && (await act(actions, [first, ...others]));
  }

  find(id: MessageId): Promise<FoundMessage | undefined> {
    return this.withTargets([id], (actions, [message]) => ({ message, view: actions.viewOf(message) }));
  }

  async react(id: MessageId, emoji: string): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.react(target, emoji));
  }

  async reactors(id: MessageId): ReturnType<Chat['reactors']> {
    return (await this.withTargets([id], (actions, [target]) => actions.reactors(target))) ?? [];
  }

  async respond(id: MessageId, answer: Answer): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.respond(target, answer));
  }

  async edit(id: MessageId, to: Draft): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.edit(target, to));
  }

  async delete(ids: readonly MessageId[]): Promise<void> {
    await this.withTargets(ids, (actions, targets) => actions.delete(targets));
  }

  restorable(id: MessageId): Promise<Restorable | undefined> {
    return this.withTargets([id], (actions, [target]) => actions.restorable(target));
  }

  async restore(id: MessageId, withOthers: boolean): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.restore(target, withOthers));
  }

  async deleteForMe(id: MessageId): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.deleteForMe(target));
  }

  async report(id: MessageId, options: ReportOptions): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.report(target, options));
  }

  async forward(id: MessageId, to: readonly string[], only?: number): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.forward(target, to, only));
  }

  async setTimer(seconds: number): Promise<void> {
    await (await this.parts.actions()).setTimer(seconds);
  }
}
