import { batch, computed, signal, type Signal } from '@preact/signals';
import { pollFormat } from 'engine/features/polls/format';
import {
  type Account,
  type Arrival,
  type Chat,
  type Chats,
  type Connection,
  type Content,
  type Conversation,
  type Fetching,
  type Found,
  type Me,
  type Member,
  type Message,
  type OfferState,
  type Parley,
  type People,
  type Period,
  type Person,
  type Quote,
  type Problem,
  type Groups,
  Refusal,
  type SearchFilter,
  type Settings,
  type Written,
} from 'model';
import { sampleChanges, markupOf } from './changes';
import { club, ROWERS } from './club';
import { type SampleNetwork, sampleNetwork } from './network-state';
import { operatorOf } from './node-state';
import {
  ada,
  chatWith,
  DAY,
  harbour,
  imitator,
  ken,
  lineOf,
  long,
  mara,
  member,
  message,
  MINUTE,
  noor,
  type Scene,
  scene,
  unnamed,
} from './people';
import { filesIn, SampleFiles } from './files';
import { sampleCalls } from './calls';
import { sampleDevices } from './devices';
import { entropyOf } from '../../../../main/web/src/engine/features/keys/words';
import { pictureUrl } from '../../../../main/web/src/engine/protocol/profile-picture';
import { indexIn, wantedBy, wordsOf } from '../../../../main/web/src/search-words';
import { sampleEvents } from './events';
import { sampleBotControls } from './bots';
import { samplePolls } from './polls';

const PEOPLE = [mara, ada, ken, noor, long, unnamed, imitator, ...ROWERS];
const WORDS = 'ozone drill grab fiber curtain grace pudding thank cruise elder eight picnic';

/** So many messages are added at an end of the window, which holds so many. */
const STEP = 100;
const WINDOW = 300;
/** How long it takes to read the messages of a chat. */
const DISK_MS = 20;

const isKnownAtOnce = ({ content, delivery }: Message): boolean =>
  ['member', 'title'].includes(content.type) || ['waiting', 'sending', 'failed'].includes(delivery?.state ?? '');

/** An engine in memory, without keys and network. Tests look through `Sample` at what the page asked for. */
export interface Sample extends Omit<Parley, keyof SampleNetwork>, SampleNetwork {
  readonly phase: Signal<'loading' | 'welcome' | 'locked' | 'ready' | 'removed'>;
  readonly me: Signal<Me | undefined>;
  readonly connection: Signal<Connection>;
  readonly backfill: Parley['backfill'] & {
    readonly fetching: Signal<Fetching | undefined>;
    readonly missing: Signal<Period | undefined>;
  };
  readonly problems: Signal<readonly Problem[]>;
  readonly files: SampleFiles;
  /** What the page has called, oldest first. */
  readonly calls: string[];
  /** The state of the latest code for a new device. */
  readonly offer: Signal<OfferState>;
  /** The node, for its operator. */
  readonly node: ReturnType<typeof operatorOf>;
  /** Somebody is no longer in the network. */
  depart(person: Person): void;
  /** Changes a row of the list, and the open chat. */
  describe(chat: string, about: Partial<Conversation>): void;
  /** Somebody writes. */
  arrive(author: Person, chat: string, words: string | Content, more?: Partial<Message>): string;
  /** Somebody else changes a message. Without `changes`, it disappears. */
  alter(chat: string, message: string, changes?: Partial<Message>): void;
  deliver(chat: string, delivery: Message['delivery']): void;
  /** Adds so many dialogs. The last one has so many messages, the others have one. */
  crowd(dialogs: number, messages: number): void;
}

const mentionsMara = ({ content, own }: Message): boolean =>
  !own && content.type === 'text' && (content.mentions ?? []).some(({ me }) => me);

const isIn = (text: string) => (wanted: string) => wordsOf(text).some(word => indexIn(word, wanted) >= 0);

function findMessages(scenes: readonly Scene[], text: string, filter: SearchFilter): Found | undefined {
  if (!text && !filter.author && !filter.chat && !filter.mentions) return undefined;
  const messages = scenes
    .filter(({ conversation }) => !filter.chat || conversation.id === filter.chat.id)
    .flatMap(({ conversation, messages }) => messages.map(message => ({ chat: conversation, message })))
    .filter(({ message }) => !filter.author || message.author.address === filter.author.address)
    .filter(({ message }) => !filter.mentions || mentionsMara(message))
    .filter(({ message: { content } }) => content.type === 'text' && wantedBy(text).every(isIn(content.text)))
    .reverse()
    .sort((a, b) => b.message.time - a.message.time);
  return { text, filter, searching: false, since: Date.UTC(2026, 10, 17), conversations: [], people: [], messages };
}

const pinsIn = ({ pinned = [], messages }: Scene): readonly Quote[] =>
  pinned.map(id => {
    const { author, content } = messages.find(one => one.id === id) ?? {};
    return author && content?.type === 'text'
      ? { id, author, text: content.text, files: content.files }
      : { id, text: '' };
  });

export function sample(phase: 'welcome' | 'locked' | 'ready'): Sample {
  const { known, strangers } = harbour(Date.now());
  known.push(...club(Date.now()));
  const draftMentions = signal<ReadonlyMap<string, Written['mentions']>>(new Map());
  const scenes = new Map([...known, ...strangers].map(one => [one.conversation.id, one]));
  const accepted = new Set(known.map(one => one.conversation.id));
  const conversations = signal<readonly Conversation[]>([]);
  const archived = signal<readonly Conversation[]>([]);
  /** In the order of pinning. */
  const pins = new Set(known.flatMap(({ conversation }) => (conversation.pinned ? [conversation.id] : [])));
  const deleted = new Set<string>();
  const requests = signal<readonly Conversation[]>([]);
  const blocked = signal<readonly Person[]>([]);
  const hidden = signal<readonly Conversation[]>([]);
  const opened = signal<Chat | undefined>(undefined);
  const found = signal<Found | undefined>(undefined);
  const settings = signal<Settings>({
    language: '',
    theme: 'system',
    enterSends: true,
    singleKeys: true,
    notify: false,
    notifyWithText: true,
    tellReads: true,
    relayCalls: false,
    notificationsOffered: true,
    installDismissed: false,
    remindAfter: 0,
    recentEmoji: [],
    skinTone: 0,
    fileBudget: 500_000_000,
  });
  const listeners = new Set<(arrival: Arrival) => void>();
  const outdatedListeners = new Set<Parameters<Parley['onOutdated']>[0]>();
  const windows = new Map<
    string,
    {
      messages: Signal<readonly Message[]>;
      earlier: Chat['earlier'];
      conversation: Signal<Conversation>;
      later: Signal<boolean>;
      members: Signal<readonly Member[]>;
      description: Signal<string>;
      pins: Signal<readonly Quote[]>;
    }
  >();
  const calls: string[] = [];
  const called = (name: string, ...values: unknown[]): void => void calls.push([name, ...values].join(' '));
  const files = new SampleFiles(() => scenes, called);

  const isBlocked = (address?: string): boolean => blocked.value.some(person => person.address === address);
  const joined = computed(() => [...conversations.value, ...archived.value]);
  const fellowsIn = ({ id, kind, role }: Conversation): Person[] =>
    kind === 'group' && role ? scenes.get(id)!.members.map(({ person }) => person) : [];
  const contacts = computed(() =>
    [...new Map(joined.value.flatMap(chat => chat.peer ?? fellowsIn(chat)).map(one => [one.address, one])).values()]
      .filter(({ address }) => address !== mara.address && !isBlocked(address))
      .sort((a, b) => a.name.localeCompare(b.name)),
  );
  const list = (): void => {
    const all = [...scenes.values()].map(one => one.conversation).sort((a, b) => b.time - a.time);
    const visible = all.filter(chat => !deleted.has(chat.id) && !isBlocked(chat.peer?.address));
    const rank = ({ id, pinned }: Conversation): number => (pinned ? [...pins].indexOf(id) : pins.size);
    conversations.value = visible
      .filter(chat => accepted.has(chat.id) && !chat.archived)
      .sort((a, b) => rank(a) - rank(b));
    archived.value = visible.filter(chat => accepted.has(chat.id) && chat.archived);
    requests.value = visible.filter(chat => !accepted.has(chat.id));
  };
  const put = (next: Scene): void => {
    const { id } = next.conversation;
    scenes.set(id, next);
    const shown = windows.get(id);
    if (shown) {
      if (!shown.later.value && shown.earlier.value !== 'loading') {
        shown.messages.value = next.messages.slice(-Math.max(shown.messages.value.length, STEP));
      }
      shown.conversation.value = next.conversation;
      shown.members.value = next.members;
      shown.description.value = next.description ?? '';
      shown.pins.value = pinsIn(next);
    }
    list();
  };
  const change = (id: string, about: Partial<Conversation>, messages = scenes.get(id)!.messages): void =>
    put({ ...scenes.get(id)!, messages, conversation: { ...scenes.get(id)!.conversation, ...about } });
  const append = (id: string, next: Message, unread: number): void => {
    const { conversation, messages } = scenes.get(id)!;
    deleted.delete(id);
    const archived = conversation.archived && conversation.muted;
    const mentioned = unread > 0 && (conversation.mentioned || mentionsMara(next));
    change(id, { last: lineOf(next), time: next.time, unread, mentioned, archived }, [...messages, next]);
  };
  const replace = (id: string, which: string, update: (old: Message) => Message | undefined): void => {
    const messages = scenes.get(id)!.messages.flatMap(one => (one.id === which ? (update(one) ?? []) : one));
    change(id, { last: lineOf(messages.at(-1)!) }, messages);
  };

  const chats: Chats = {
    exportPage: async () => new Blob(),
    exportJson: async () => new Blob(),
    pin: (id, pinned) => {
      called('pin', id, pinned);
      pins[pinned ? 'add' : 'delete'](id);
      change(id, { pinned, ...(pinned && { archived: false }) });
    },
    archive: (id, archived) => {
      called('archive', id, archived);
      if (archived) pins.delete(id);
      change(id, { archived, pinned: pins.has(id) });
    },
    follow: id => {
      called('archive', id, true);
      change(id, { archived: true });
    },
    mute: (id, until) => {
      called('mute', id, until);
      const muted = until > Date.now();
      change(id, { muted, mutedUntil: muted ? until : undefined });
    },
    markRead: id => {
      called('markRead', id);
      change(id, { unread: 0, mentioned: false, markedUnread: false });
    },
    has: id => scenes.has(id),
    markUnread: id => change(id, { markedUnread: true }),
    delete: id => {
      called('delete', id);
      const count = scenes.get(id)!.messages.length;
      deleted.add(id);
      list();
      return {
        undo: () => {
          called('undoDelete', id);
          deleted.delete(id);
          list();
        },
        commit: async () => {
          called('commitDelete', id);
          pins.delete(id);
          const left = scenes.get(id)!.messages.slice(count);
          const last = left.at(-1);
          change(id, { last: last && lineOf(last), unread: left.length, draft: '', pinned: false }, left);
        },
      };
    },
  };

  /** Like the engine, it shows a chat first with only its events and its outbox, and then reads the messages. */
  const open = async (id: string): Promise<void> => {
    const { conversation, messages, members, description = '' } = scenes.get(id)!;
    const later = signal(false);
    const earlier = signal<'more' | 'loading' | 'end'>('loading');
    const shown = {
      messages: signal<readonly Message[]>(messages.filter(isKnownAtOnce)),
      earlier,
      conversation: signal(conversation),
      later,
      members: signal(members),
      description: signal(description),
      pins: signal(pinsIn(scenes.get(id)!)),
    };
    windows.set(id, shown);
    const move = async (from: number, to: number): Promise<void> => {
      const all = scenes.get(id)!.messages;
      shown.messages.value = all.slice(Math.max(0, from), to);
      earlier.value = from > 0 ? 'more' : 'end';
      later.value = to < all.length;
    };
    const unseen = signal<readonly string[]>([]);
    const foundHere = signal<Found | undefined>(undefined);
    const start = (): number => scenes.get(id)!.messages.indexOf(shown.messages.value[0]!);
    const chat: Chat = {
      id,
      ...shown,
      departed: signal([]),
      replacements: signal([]),
      withoutAdmin: signal(undefined),
      housekeeping: signal({}),
      showEarlier: async () =>
        void (
          earlier.value === 'more' &&
          (await move(start() - STEP, Math.min(start() - STEP + WINDOW, start() + shown.messages.value.length)))
        ),
      showLater: async () =>
        void (
          later.value &&
          (await move(
            start() + shown.messages.value.length + STEP - WINDOW,
            start() + shown.messages.value.length + STEP,
          ))
        ),
      showNewest: async () => move(scenes.get(id)!.messages.length - STEP, scenes.get(id)!.messages.length),
      show: async which => {
        const index = scenes.get(id)!.messages.findIndex(one => one.id === which);
        if (!shown.messages.value.some(one => one.id === which)) await move(index - STEP / 2, index + STEP / 2);
      },
      recordIdOf: which => which,
      showQuoted: async (which, signal, progress) => {
        if (which === 'far back') {
          progress(Date.now() - 9 * DAY);
          return new Promise(resolve => (signal.onabort = () => resolve('further_back')));
        }
        if (!scenes.get(id)!.messages.some(one => one.id === which)) return 'gone';
        await chat.show(which);
        return 'shown';
      },
      features: {
        polls: samplePolls(() => scenes.get(id)!),
        pins: {
          all: shown.pins,
          set: async (which, isPinned) => {
            const old = scenes.get(id)!;
            const others = (old.pinned ?? []).filter(one => one !== which);
            put({ ...old, pinned: isPinned ? [which, ...others].slice(0, 5) : others });
          },
        },
      },
      showMention: async () => {
        const { messages: all, conversation: about } = scenes.get(id)!;
        const first = all.slice(all.length - about.unread).find(mentionsMara);
        if (first) await chat.show(first.id);
        return first?.id;
      },
      file: (which, index, part) => files.of(which, index, part),
      attachments: async (kind, before) => files.attachments(id, kind, before),
      photos: async () => scenes.get(id)!.messages.filter(one => filesIn(one).some(({ width }) => width > 0)),
      send: async ({ text: words, replyTo, files: chosen = [], extensions, ...markup }) => {
        const poll = pollFormat.decode({ text: words, extensions });
        if (poll) {
          called('poll', JSON.stringify(poll));
          const next = message(mara, Date.now(), { type: 'text', text: words, extensions }, { responses: [] });
          append(id, next, 0);
          return next.id;
        }
        if (chosen.some(({ name }) => name === 'refused.txt'))
          throw new Refusal({ code: 'refused', detail: 'no room' });
        const attached = chosen.map(({ blob, ...file }) => ({ ...file, size: blob.size }));
        called(
          'send',
          words,
          ...(replyTo ? [replyTo] : []),
          ...attached.flatMap(({ name, size, width, height }) => [name, size, width, height]),
        );
        const content: Content = {
          type: 'text',
          text: words,
          ...markupOf(markup, PEOPLE),
          ...(attached.length > 0 && { files: attached }),
        };
        const next = message(mara, Date.now(), content, {
          delivery: connection.value.state === 'offline' ? { state: 'waiting', offline: true } : { state: 'sent' },
        });
        chosen.forEach(({ blob }, index) => files.put(next.id, index, attached[index]!).give(blob));
        append(id, next, 0);
        return next.id;
      },
      retry: async which => called('retry', which),
      discard: async which => {
        change(
          id,
          {},
          scenes.get(id)!.messages.filter(one => one.id !== which),
        );
        return true;
      },
      ...sampleChanges({
        called,
        scene: () => scenes.get(id)!,
        role: () => shown.conversation.value.role,
        replace: (which, update) => replace(id, which, update),
        append: (to, next) => append(to, next, 0),
        setTimer: timer => change(id, { timer }),
      }),
      excess: words => Math.max(0, words.length - 1000),
      typing: computed(() => shown.conversation.value.typing ?? []),
      typed: () => undefined,
      draft: computed(() => ({ text: shown.conversation.value.draft, mentions: draftMentions.value.get(id) ?? [] })),
      saveDraft: ({ text: draft, mentions }) =>
        batch(() => {
          draftMentions.value = new Map(draftMentions.value).set(id, mentions);
          change(id, { draft });
        }),
      unseen,
      markSeen: ids => ids.some(one => unseen.value.includes(one)) && (unseen.value = []),
      markRead: () => scenes.get(id)!.conversation.unread > 0 && change(id, { unread: 0, mentioned: false }),
      checkCopies: async message => (called('checkCopies', message), 'unknown'),
      readersOf: message => {
        const { delivery, time = 0 } = shown.messages.value.find(one => one.id === message) ?? {};
        const others = shown.members.value
          .map(({ person }) => person)
          .filter(({ address }) => address !== mara.address);
        // Nobody reads what a test sends.
        const count = delivery?.state === 'read' ? others.length : messages.some(one => one.time >= time) ? 4 : 0;
        const isSent = delivery?.state === 'read' || delivery?.state === 'sent';
        return isSent && others.length > 0
          ? { read: others.slice(0, count), unconfirmed: others.slice(count) }
          : undefined;
      },
      watchReaders: () => () => undefined,
      found: foundHere,
      search: (words, filter = {}) => void (foundHere.value = findMessages([scenes.get(id)!], words, filter)),
    };
    opened.value = chat;
    await new Promise(resolve => setTimeout(resolve, DISK_MS));
    if (conversation.unread > 0) Object.assign(chat, { firstUnread: messages.at(-conversation.unread)!.id });
    await chat.showNewest();
  };

  const fetching = signal<Fetching | undefined>(undefined);
  const missing = signal<Period | undefined>(undefined);
  const connection = signal<Connection>({ state: 'live', nodes: 3, catchingUp: false, origin: 'this_machine' });
  const me = signal<Me | undefined>(
    phase === 'ready'
      ? {
          address: mara.address,
          name: mara.name,

          locked: false,
          saved: false,
          invitation: `https://parley.example/#${mara.address}`,
        }
      : undefined,
  );
  const now = signal<Sample['phase']['value']>(phase);
  const begin = async (name: string): Promise<void> => {
    called('start', name);
    me.value = {
      address: mara.address,
      name,

      locked: false,
      saved: false,
      invitation: `https://parley.example/#${mara.address}`,
    };
    now.value = 'ready';
  };

  const saved = (): void => void (me.value = { ...me.value!, saved: true, copyDue: undefined });

  let offer = signal<OfferState>({ step: 'waiting' });
  const account: Account = {
    start: begin,
    prepare: async () => undefined,
    isPrepared: async () => false,
    startWithPasskey: () => begin('Mara'),
    preparePasskey: async () => ({ userId: new Uint8Array(64), existing: [], followsLoss: !!me.value!.lockOut }),
    addPasskey: async () => called('addPasskey'),
    verifyPassphrase: async passphrase => {
      if (passphrase === 'wrong') throw new Refusal({ code: 'wrong_passphrase' });
    },
    wordsOfPasskey: async () => WORDS,
    setPicture: async bytes => void (me.value = { ...me.value!, picture: pictureUrl(bytes) }),
    rename: async name => void (me.value = { ...me.value!, name }),
    backupLock: async () => (me.value ? 'none' : 'words'),
    checkBackup: async () => {
      return { address: mara.address, replaces: false, use: () => begin('Mara') };
    },
    createBackup: async () => {
      called('createBackup');
      return new Blob(['{}']);
    },
    confirmWords: async words => {
      entropyOf(words);
      called('confirmWords');
      saved();
    },
    words: async () => (me.value!.saved ? {} : { first: WORDS }),
    startWithWords: async (words, { anyway } = {}) => {
      entropyOf(words);
      if (words !== WORDS && !anyway) throw new Refusal({ code: 'words_no_account' });
      called('startWithWords', words);
      await begin('Mara');
    },
    useWords: async words => called('useWords', words),
    resetEncryptionKey: async () => called('resetEncryptionKey'),
    lock: async passphrase => void (me.value = { ...me.value!, locked: passphrase !== '' }),
    discardUnreadable: async () => called('discardUnreadable'),
    unlock: async passphrase => {
      if (passphrase !== 'right') throw new Refusal({ code: 'wrong_passphrase' });
      await begin('Mara');
    },
    offerDevice: async () => {
      const state = (offer = signal<OfferState>({ step: 'waiting' }));
      return {
        code: '47DM Q2XW 8VTN P4HC 3JRB 9SEA 5G',
        link: 'https://parley.example/#join',
        expires: Date.now() + 300_000,
        state,
        problem: signal(null),
        confirm: async () => (called('confirmDevice'), void (state.value = { step: 'done' })),
        cancel: () => {
          if (state.value.step !== 'done') state.value = { step: 'ended', problem: { code: 'code_declined' } };
        },
      };
    },
    joinDevice: (code, show) => {
      called('joinDevice', code);
      show('48210 09375 55127 60348');
      return new Promise(() => {});
    },
    remove: async () => void (now.value = 'removed'),
  };

  const markBlocked = (address: string, blocked: true | undefined): void => {
    for (const id of scenes.keys()) {
      changeMembers(id, members =>
        members.map(one => (one.person.address === address ? { ...one, person: { ...one.person, blocked } } : one)),
      );
    }
  };

  const people: People = {
    readInvitation: words => /0x[0-9a-f]{40}/.exec(words)?.[0],
    lookUp: async address => PEOPLE.find(one => one.address === address) ?? { address, name: '' },
    dialog: async address => {
      const there = [...scenes.values()].find(one => one.conversation.peer?.address === address);
      if (there) {
        deleted.delete(there.conversation.id);
        list();
        return there.conversation.id;
      }
      const peer: Person =
        address === me.value?.address ? { address, name: me.value.name, isMe: true } : await people.lookUp(address);
      const id = chatWith(peer);
      accepted.add(id);
      put(scene({ id, peer }, []));
      return id;
    },
    accept: async id => {
      called('accept', id);
      accepted.add(id);
      list();
    },
    block: async address => {
      called('block', address);
      blocked.value = [...blocked.value, { ...(await people.lookUp(address)), blocked: true }];
      hidden.value = [
        scene({ id: 'b10c'.repeat(16), kind: 'group', title: 'Bargains' }, [message(unnamed, Date.now(), 'Only today')])
          .conversation,
      ];
      markBlocked(address, true);
    },
    unblock: async address => {
      blocked.value = blocked.value.filter(one => one.address !== address);
      markBlocked(address, undefined);
    },
    firstKey: address => address,
    safetyNumber: () =>
      Array.from({ length: 12 }, (_, i) => String((i * 48_271 + 10_007) % 100_000).padStart(5, '0')).join(' '),
    setNickname: async (address, name) => {
      const { id, peer } = [...scenes.values()].find(one => one.conversation.peer?.address === address)!.conversation;
      const own = peer!.profileName ?? peer!.name;
      change(id, { peer: { ...peer!, name: name || own, profileName: name ? own : undefined } });
    },
    setVerified: async (address, verified) => {
      called('setVerified', address, verified);
      const { id, peer } = [...scenes.values()].find(one => one.conversation.peer?.address === address)!.conversation;
      change(id, { peer: { ...peer!, verified: verified ? Date.now() : undefined } });
    },
    commonGroups: address => joined.value.filter(chat => fellowsIn(chat).some(one => one.address === address)),
  };

  const changeMembers = (id: string, edit: (members: readonly Member[]) => readonly Member[]): void =>
    put({ ...scenes.get(id)!, members: edit(scenes.get(id)!.members) });

  const groups: Groups = {
    create: async (kind, title, members, history = false) => {
      called('create', kind, title, ...members);
      const id = 'abcdef0123456789'.repeat(4);
      accepted.add(id);
      const others = (await Promise.all(members.map(people.lookUp))).map(person => member(person, mara));
      put(
        scene(
          { id, kind, title, role: 'admin', history },
          [message(mara, Date.now(), { type: 'member', change: 'created' })],
          [member(mara, mara, 1), ...others],
        ),
      );
      return id;
    },
    add: async (id, who) => {
      called('add', ...who);
      const added = await Promise.all(who.map(people.lookUp));
      changeMembers(id, members => [
        ...members,
        ...added.map(person => ({ ...member(person, mara), since: Date.now() })),
      ]);
    },
    setRole: async (id, who, role) => {
      called('setRole', who, role);
      changeMembers(id, members => members.map(one => (one.person.address === who ? { ...one, role } : one)));
    },
    remove: async (id, who) => {
      called('remove', who);
      changeMembers(id, members => members.filter(one => one.person.address !== who));
    },
    undo: async (_, who) => ({
      back: [unnamed],
      gone: [long],
      staying: [noor],
      apply: async () => called('undo', who),
    }),
    keep: async (_, who) => called('keep', ...who),
    setPicture: async (id, bytes) => change(id, { picture: pictureUrl(bytes) }),
    setHistory: async (id, isOn) => {
      change(id, { history: isOn });
      append(id, message(mara, Date.now(), { type: 'history', isOn }), 0);
    },
    rename: async (id, title) => change(id, { title }),
    setDescription: async (id, description) => put({ ...scenes.get(id)!, description }),
    leave: async id => change(id, { role: undefined }),
    recreate: async (id, without, also) => (called('recreate', without.length, ...[...(also ?? [])].flat()), id),
    revokeOverdue: async () => called('revokeOverdue'),
    trustSenior: async () => called('trustSenior'),
  };

  const node = operatorOf('operator', calls);

  list();
  return {
    phase: now,
    me,
    connection,
    conversations,
    isLoadingChats: signal(false),
    archived,
    contacts,
    requests,
    blocked,
    hidden,
    opened,
    found,
    settings,
    backfill: { fetching, missing, dismissMissing: () => (missing.value = undefined) },
    problems: signal<readonly Problem[]>([]),
    account,
    chats,
    devices: sampleDevices(),
    files,
    people,
    groups,
    ...sampleNetwork({ called, begin }),
    features: {
      botControls: async () => sampleBotControls(scenes),
      calls: sampleCalls(scenes, called, append),
      events: async () => sampleEvents(scenes, called),
      hasEvents: signal(false),
    },
    operate: async () => node,
    countPeers: async () => 0,
    node,
    get offer() {
      return offer;
    },
    calls,
    depart: who => {
      const person = { ...who, outside: true } as const;
      for (const [id, { conversation }] of scenes) {
        if (conversation.peer?.address === who.address) change(id, { peer: person });
        changeMembers(id, members =>
          members.map(one => (one.person.address === who.address ? { ...one, person } : one)),
        );
      }
    },
    open: async id => {
      if (scenes.has(id)) await open(id);
    },
    close: () => void (opened.value = undefined),
    search: (words, filter = {}) => {
      const wanted = words.toLowerCase();
      const all = [...scenes.values()].filter(one => !deleted.has(one.conversation.id));
      const hits = findMessages(all, words, filter);
      found.value =
        !hits || filter.author || filter.chat || filter.mentions
          ? hits
          : {
              ...hits,
              conversations: all
                .map(one => one.conversation)
                .filter(one => (one.peer?.name ?? one.title).toLowerCase().includes(wanted)),
              people: contacts.value.filter(
                ({ name, address }) =>
                  name.toLowerCase().includes(wanted) && !all.some(one => one.conversation.peer?.address === address),
              ),
            };
    },
    change: changed => void (settings.value = { ...settings.value, ...changed }),
    update: signal(undefined),
    unsent: signal(undefined),
    testPush: async () => ({ host: 'push.example.org', result: 'refused', status: 403, reason: 'BadJwtToken' }),
    pauseConnection: () => called('pauseConnection'),
    setPush: async on => {
      called('setPush', on);
      me.value = { ...me.value!, push: on ? 'here' : undefined };
    },
    onArrival: listener => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    onOutdated: listener => {
      outdatedListeners.add(listener);
      return () => outdatedListeners.delete(listener);
    },
    idle: async () => undefined,
    diagnostics: () => ({
      phase: 'ready',
      state: 'live',
      catchingUp: false,
      origin: 'this_machine',
      problems: [],
      unprocessed: [],
    }),
    describe: change,
    arrive: (author, id, words, more) => {
      const next = message(author, Date.now(), words, more);
      append(id, next, scenes.get(id)!.conversation.unread + 1);
      for (const listener of listeners) listener({ chat: scenes.get(id)!.conversation, message: next });
      return next.id;
    },
    alter: (id, which, changes) => {
      replace(id, which, old => changes && { ...old, ...changes });
      for (const listener of outdatedListeners) listener(id, [which]);
    },
    crowd: (dialogs, messages) => {
      for (let i = 1; i <= dialogs; i++) {
        const peer: Person = {
          address: `0x${i.toString(16).padStart(12, '0')}${ada.address.slice(14)}`,
          name: `Person ${i}`,
        };
        const id = chatWith(peer);
        const all = Array.from({ length: i === dialogs ? messages : 1 }, (_, n) =>
          message(n % 3 ? peer : mara, Date.now() - (messages - n) * MINUTE, `Message ${n}`),
        );
        accepted.add(id);
        scenes.set(id, scene({ id, peer }, all));
      }
      list();
    },
    deliver: (id, delivery) => {
      const all = scenes.get(id)!.messages;
      const last = { ...all.at(-1)!, ...(delivery && { delivery }) };
      change(id, { last: lineOf(last) }, [...all.slice(0, -1), last]);
    },
  };
}
