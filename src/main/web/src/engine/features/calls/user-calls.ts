import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ChatId, Conversation, Message, MessageId } from '../../../model';
import type { UserContext } from '../feature';
import type { Call, Calls, CallSession, RelayPath } from './api';
import { DECLINE } from './format';
import { leaveInterruptedCall } from './reload';
import type { CallRequest } from './session';
import { StoredCalls } from './stored-calls';

/** A user's calls in one tab. Nothing here uses WebRTC, whose code is loaded when the user starts or joins a call. */
export class UserCalls implements Calls {
  readonly current = signal<CallSession | undefined>(undefined);
  readonly active: ReadonlySignal<readonly Call[]>;

  readonly incoming = computed(() => {
    const ringing = this.active.value.filter(({ status }) => status === 'ringing');
    // If both people call at once, their sessions merge the calls.
    const calling = ringing.filter(({ message }) => message.own).map(({ chat }) => chat.id);
    const session = this.current.value;
    if (session?.phase.value === 'preparing') calling.push(session.chat.value.id);
    return ringing.find(
      ({ chat, message }) => !chat.muted && message.id !== this.answered.value && !calling.includes(chat.id),
    );
  });

  private readonly stored: StoredCalls;
  /** The invitation that the user has answered last. It stops ringing even if the answer fails. */
  private readonly answered = signal<MessageId | undefined>(undefined);

  constructor(
    private readonly context: UserContext,
    private readonly end: AbortSignal,
  ) {
    this.stored = new StoredCalls(context);
    this.active = this.stored.active;
    end.addEventListener('abort', () => this.dismiss());
    leaveInterruptedCall(context.session, this.stored);
  }

  mayCall(chat: Conversation): boolean {
    return this.stored.mayCall(chat);
  }

  callOf(chat: ChatId, message: Message): Call | undefined {
    return this.stored.callOf(chat, message);
  }

  recentIn(chat: ChatId): readonly Call[] {
    return this.stored.callsIn(chat).value;
  }

  load(chat: ChatId): Promise<void> {
    return this.stored.load(chat);
  }

  start(chat: ChatId, withVideo: boolean, text: string): Promise<void> {
    return this.open({ chat, withVideo, text });
  }

  async join(call: Call, withVideo: boolean): Promise<void> {
    await this.open({ chat: call.chat.id, withVideo, call });
    this.answered.value = call.message.id;
    this.context.session.background(this.stored.markRead(call));
  }

  private async open(request: CallRequest): Promise<void> {
    const { MeshSession } = await import('./session');
    if (this.end.aborted) return;
    this.current.peek()?.hangUp();
    this.current.value = new MeshSession(this.context, this.stored, request);
  }

  async decline(call: Call): Promise<void> {
    await this.stored.respondTo(call, { kind: DECLINE, subKey: '', payload: '' });
    await this.stored.markRead(call);
  }

  dismiss(): void {
    this.current.peek()?.hangUp();
    this.current.value = undefined;
  }

  async testRelay(): Promise<RelayPath[]> {
    return (await import('./relay-test')).testRelay(this.context.session);
  }
}
