/** The Java library as a bot uses it. `SteeredDevice.java` is the other side. */
import type { Op } from 'engine/protocol/group';
import { type Address, type ChatId, type MessageId, type Problem, Refusal, type Role } from 'model';
import { App, type Hits, nameIn, type OpenChat, type Row, type SearchQuery, type Shown, type WholeChat } from './app';
import type { Device } from './device';

/** What the client shows without being asked. */
interface State {
  readonly connection: string;
  readonly nodeUrl?: string;
  readonly isFetching: boolean;
  readonly problems: readonly Problem[];
  readonly rows: Readonly<Record<ChatId, Row>>;
}

/** What the client tells besides its answers. */
export interface ClientUpdate {
  readonly state?: State;
  readonly refused?: Device['refused'][number];
  /** For the story. */
  readonly notice?: string;
  /** An exception that no fault explains. */
  readonly error?: string;
  /** It has used up its device's `writesToLive`. */
  readonly hasDied?: true;
}

/** A Message object in an update of the gateway, with what the oracle needs to find its row. */
export interface BotMessage {
  readonly id: MessageId;
  readonly chatId: ChatId;
  readonly author: Address;
  /** The bot's own. */
  readonly username: string;
  readonly text?: string;
  readonly caption?: string;
  readonly document?: { readonly file_name: string };
}

type LoadedChat = Pick<OpenChat, 'title' | 'hasTimer' | 'members'> & {
  readonly messages: readonly (Shown & { readonly offers: Record<string, boolean> })[];
};

export class JavaClient extends App {
  private state: State = { connection: 'connecting', isFetching: false, problems: [], rows: {} };
  private readonly id: number;
  /** A program that dies just after it has told of a refusal leaves the text in the outbox, so the next tells again. */
  private readonly refusedEarlier = new Set(this.device.refused.map(nameIn));

  constructor(device: Device) {
    super(device);
    this.id = device.world.jvm.register(this);
  }

  get connection() {
    return this.state.connection;
  }

  get nodeUrl() {
    return this.state.nodeUrl;
  }

  get isFetching() {
    return this.state.isFetching;
  }

  get problems() {
    return this.state.problems;
  }

  take({ state, refused, notice, error, hasDied }: ClientUpdate): void {
    const { device } = this;
    if (this.isDead) return;
    this.state = state ?? this.state;
    if (refused && !this.refusedEarlier.has(nameIn(refused))) device.refused.push(refused);
    if (notice) device.world.tell(`${device.name} ${notice}`, { device });
    if (error && !this.hasDetectedLie(error)) device.world.errors.push({ device, error });
    if (hasDied) device.kill();
  }

  private hasDetectedLie(exception: string): boolean {
    return this.device.wasLiedTo && exception.startsWith('dev.parley.client.UntrustedResponseException');
  }

  private ask<T>(command: string, details: object = {}): Promise<T> {
    return this.whileAlive(async () => {
      const { result, refusal } = await this.device.world.jvm
        .ask(command, { ...details, client: this.id })
        .catch(error => {
          throw this.hasDetectedLie(String(error.cause)) ? new Refusal({ code: 'node_withholds' } as Problem) : error;
        });
      if (refusal) throw new Refusal({ code: refusal } as Problem);
      return result as T;
    });
  }

  async start(): Promise<void> {
    const { world, folder, home, clockErrorMs } = this.device;
    const proxy = await world.jvm.proxyFor(this.id);
    await this.ask('start', { folder, home: home.plainUrl, proxy, clockErrorMs, hasGateway: world.jvm.hasGateways });
  }

  /** No operating system tells it so. It tries again after its pause. */
  wentOnline(): void {}

  override kill(): void {
    void this.ask('kill');
    super.kill();
  }

  setClockError = (ms: number) => void this.ask('setClockError', { ms });

  killAtWrite = (count: number) => void this.ask('killAtWrite', { count });

  account = () => this.ask<{ address: Address; recoveryWords: string } | undefined>('account');

  signIn = (words: string) => this.ask('signIn', { words });

  join = (link: string, name: string) => this.ask('join', { link, name });

  makeLink = (chat?: ChatId) => this.ask<string>('makeLink', { chat });

  expel = (person: Address) => this.ask('expel', { person });

  startDialog = (person: Address) => this.ask<ChatId>('startDialog', { person });

  createGroup = (title: string, members: readonly Address[], hasHistory: boolean) =>
    this.ask<ChatId>('createGroup', { title, members, hasHistory });

  createListed = (title: string) => this.ask<ChatId>('createListed', { title });

  joinListed = (chat: ChatId) => this.ask('joinListed', { chat });

  rename = (chat: ChatId, title: string) => this.ask('rename', { chat, title });

  add = (chat: ChatId, person: Address) => this.ask('add', { chat, person });

  setRole = (chat: ChatId, person: Address, role: Role) => this.ask('setRole', { chat, person, role });

  remove = (chat: ChatId, person: Address) => this.ask('remove', { chat, person });

  leave = (chat: ChatId) => this.ask('leave', { chat });

  setBlocked = (person: Address, isBlocked: boolean) => this.ask(isBlocked ? 'block' : 'unblock', { person });

  blocked = () => this.ask<Address[]>('blocked');

  search = ({ words, chat, author }: SearchQuery) => this.ask<Hits>('search', { words, chat, person: author });

  rowOf = (chat: ChatId): Row | undefined => this.state.rows[chat];

  async open(chat: ChatId): Promise<OpenChat | undefined> {
    const loaded = await this.finish(this.ask<LoadedChat | undefined>('open', { chat }));
    if (!loaded) return undefined;
    return {
      ...loaded,
      offers: (action, id) => loaded.messages.find(one => one.id === id)!.offers[action]!,
      send: (text, replyTo, file) => this.ask('send', { chat, text, replyTo, file }),
      sendPoll: ({ question, options, several }) => this.ask('sendPoll', { chat, text: question, options, several }),
      vote: (id, options) => this.ask('vote', { chat, id, options }),
      edit: (id, text) => this.ask('edit', { chat, id, text }),
      react: (id, emoji) => this.ask('react', { chat, id, emoji }),
      delete: id => this.ask('delete', { chat, id }),
      pin: (id, isPinned) => this.ask(isPinned ? 'pin' : 'unpin', { chat, id }),
      setTimer: seconds => this.ask('setTimer', { chat, seconds }),
    };
  }

  async scrollThrough(chat: ChatId): Promise<WholeChat> {
    return (await this.finish(this.ask<WholeChat>('scrollThrough', { chat })))!;
  }

  markRead = (chat: ChatId) => this.finish(this.ask('markRead', { chat }));

  /** Polls the gateway, and returns the new and the edited messages, and those that they reply to. */
  botMessages = async () => (await this.finish(this.ask<BotMessage[]>('botMessages'))) ?? [];

  storedText = () => this.ask<string>('storedText');

  storedOps = (groups: readonly ChatId[]) => this.ask<Record<string, Op[]>>('storedOps', { groups });
}
