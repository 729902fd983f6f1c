/** A program that runs on a device: a tab with the page, or the Java client. Actions, faults and views use only this. */
import type { Poll } from 'engine/features/polls/format';
import type { Op } from 'engine/protocol/group';
import type { Address, ChatId, Conversation, Message, MessageId, Problem, Role, Time } from 'model';
import type { Device } from './device';

const never = () => new Promise<never>(() => undefined);

/** A message as both programs show it. */
export interface Shown extends Omit<Message, 'author'> {
  readonly author: { readonly address: Address };
  readonly votes?: { readonly own: readonly number[] };
  /** For each option of a poll. Only a `WholeChat` has them. */
  readonly voters?: readonly (readonly Address[])[] | undefined;
}

/** Skips the symbol with which an event or the preview of a poll begins. */
export const firstWordOf = (text: string): string | undefined => /\w+/.exec(text)?.[0];

/** The name of the text that a message shows. */
export const nameIn = ({ content }: Pick<Message, 'content'>): string | undefined =>
  content.type === 'text' ? firstWordOf(content.text) : undefined;

export const isSent = ({ delivery }: { delivery?: { state: string; change?: string } }): boolean =>
  delivery?.change !== undefined || !['waiting', 'sending', 'failed'].includes(delivery?.state ?? '');

/** A row in the list of chats. */
export type Row = Pick<Conversation, 'title' | 'role' | 'unread' | 'unreadCapped'> & {
  readonly last?: Pick<Shown, 'content' | 'author'> | undefined;
};

/** A chat at the moment when the user has opened it. */
export interface OpenChat {
  readonly title: string;
  readonly hasTimer: boolean;
  /** Of a group. */
  readonly members: readonly Address[];
  /** The newest ones, oldest first. */
  readonly messages: readonly Shown[];
  offers(action: 'reply' | 'edit' | 'react' | 'delete', id: MessageId): boolean;
  /** @param file the content of a file to attach */
  send(text: string, replyTo: MessageId | undefined, file: string | undefined): Promise<unknown>;
  sendPoll(poll: Poll): Promise<unknown>;
  vote(id: MessageId, options: readonly number[]): Promise<unknown>;
  edit(id: MessageId, text: string): Promise<unknown>;
  react(id: MessageId, emoji: string): Promise<unknown>;
  delete(id: MessageId): Promise<unknown>;
  pin(id: MessageId, isPinned: boolean): Promise<unknown>;
  setTimer(seconds: number): Promise<unknown>;
}

/** A chat after scrolling to its beginning. */
export interface WholeChat {
  /** As it was before the chat was opened. */
  readonly row: Row;
  readonly members: readonly Address[];
  /** Oldest first. */
  readonly messages: readonly Shown[];
  readonly pins: readonly MessageId[];
  /** The content of each message's file, or why there is none. */
  readonly files: Readonly<Record<MessageId, string>>;
}

export interface SearchQuery {
  readonly words: string;
  readonly chat: ChatId | undefined;
  readonly author: Address | undefined;
  /** Only the page has this filter. */
  readonly mentions: boolean;
}

export interface Hits {
  readonly hits: readonly { readonly chat: ChatId; readonly id: MessageId; readonly time: Time }[];
  /** Whether there are older ones. */
  readonly isCapped: boolean;
}

/** It can be killed at any moment: then nothing that it waits for ever happens. A refused action throws a `Refusal`. */
export abstract class App {
  isDead = false;
  /** The event streams, which end with the program. */
  readonly streams = new Set<{ node: string; cut(): void }>();
  private die!: () => void;
  protected readonly death = new Promise<undefined>(resolve => (this.die = () => resolve(undefined)));

  constructor(readonly device: Device) {}

  /** Whether it says that its node is catching up with a peer. */
  get isCatchingUp(): boolean {
    return false;
  }

  abstract get connection(): string;
  /** The node that it uses, if that may be another than its device's own. */
  abstract get nodeUrl(): string | undefined;
  /** Whether it fetches earlier messages in the background. */
  abstract get isFetching(): boolean;
  /** What it tells its user is wrong. */
  abstract get problems(): readonly Problem[];

  abstract start(): Promise<void>;
  /** Tells it that its device is online again. */
  abstract wentOnline(): void;

  /** Undefined until the user is in the network. */
  abstract account(): Promise<{ address: Address; recoveryWords: string } | undefined>;
  abstract signIn(recoveryWords: string): Promise<unknown>;
  /** Creates an account if there is none. */
  abstract join(link: string, name: string): Promise<unknown>;
  /** A link for any number of people to a group, or else to the network. */
  abstract makeLink(group?: ChatId): Promise<string>;
  /** Removes somebody from the network. */
  abstract expel(person: Address): Promise<unknown>;

  abstract startDialog(peer: Address): Promise<ChatId>;
  abstract createGroup(title: string, members: readonly Address[], hasHistory: boolean): Promise<ChatId>;
  /** A listed group with history. */
  abstract createListed(title: string): Promise<ChatId>;
  abstract joinListed(group: ChatId): Promise<unknown>;
  abstract rename(group: ChatId, title: string): Promise<unknown>;
  abstract add(group: ChatId, person: Address): Promise<unknown>;
  abstract setRole(group: ChatId, person: Address, role: Role): Promise<unknown>;
  abstract remove(group: ChatId, person: Address): Promise<unknown>;
  abstract leave(group: ChatId): Promise<unknown>;

  abstract setBlocked(person: Address, isBlocked: boolean): Promise<unknown>;
  /** Returns at least one key of each blocked person. */
  abstract blocked(): Promise<readonly Address[]>;
  abstract search(query: SearchQuery): Promise<Hits>;

  abstract rowOf(chat: ChatId): Row | undefined;
  /** Opens a chat without reading it. */
  abstract open(chat: ChatId): Promise<OpenChat | undefined>;
  /** Loads all messages and files of a chat in the list, without reading them. */
  abstract scrollThrough(chat: ChatId): Promise<WholeChat>;
  abstract markRead(chat: ChatId): Promise<unknown>;

  /** Returns the stored ops of at least these groups, and the roster's under `roster`. It makes no request. */
  abstract storedOps(groups: readonly ChatId[]): Promise<Record<ChatId, readonly Op[]>>;

  /** Returns all that its disk and its notifications reveal, as lines of JSON. It makes no request. */
  abstract storedText(): Promise<string>;

  /** Awaits work of the program. The result is undefined if it is killed first. */
  untilKilled<T>(work: Promise<T>): Promise<T | undefined> {
    return Promise.race([work, this.death]);
  }

  /** Like `untilKilled`, for work that may wait for timers. */
  finish<T>(work: Promise<T>): Promise<T | undefined> {
    return this.device.world.clock.finish(this.untilKilled(work));
  }

  kill(): void {
    this.isDead = true;
    this.device.apps = this.device.apps.filter(app => app !== this);
    this.streams.forEach(stream => stream.cut());
    this.die();
  }

  whileAlive<T>(work: () => Promise<T>): Promise<T> {
    return this.isDead ? never() : work().finally(() => (this.isDead ? never() : undefined));
  }
}
