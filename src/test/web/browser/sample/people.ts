import type { Address, Content, Conversation, Line, Member, Message, Person } from 'model';

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

const FOUNDED = Date.now() - 40 * DAY;

export const person = (address: Address, name: string, more: Partial<Person> = {}): Person => ({
  address,
  name,
  ...more,
});

export const mara = person('0x5f56b30a87cf29f36038f3b04701dbe96bf54e02', 'Mara');
export const ada = person('0xc4bad3c248edcf608bbd5652139374456583616f', 'Ada Ferreira', {
  verified: Date.UTC(2026, 4, 12),
});
export const ken = person('0x424eb2aa70c9994ef9db14b3b4ed1f0c3a91c46a', 'Ken Ōta');
export const noor = person('0x91ce03f1b64db87ef964ecc611a327be1f60aa38', 'نور الدين');
export const long = person(
  '0x0b7a6d27be1eece6b63fab2e2a6b6ba44f3c2210',
  'Wilhelmina-Charlotte von und zu Hohenlohe-Langenburg-Donaudampfschifffahrt',
);
export const unnamed = person('0xd70377aa41b28c852ee9808bb7666d2b9d6b391e', '');
export const imitator = person('0xc4ba6de5b04ff39077e15e02358e6d1e4a5d0b16', 'Ken Ōtа', { nameMark: 'taken' });

export interface Scene {
  readonly conversation: Conversation;
  readonly messages: readonly Message[];
  readonly members: readonly Member[];
  readonly description?: string;
  /** The ids of the pinned messages. One that is not among the messages is still on the node. */
  readonly pinned?: readonly string[];
}

let written = 0;
const nextId = (): string => (++written).toString(16).padStart(64, '0');

export const text = (words: string): Content => ({ type: 'text', text: words });

export function message(author: Person, time: number, content: Content | string, more: Partial<Message> = {}): Message {
  return {
    id: nextId(),
    author,
    own: author === mara,
    time,
    content: typeof content === 'string' ? text(content) : content,
    encrypted: true,
    ...(author === mara && { delivery: { state: 'on_nodes', nodes: 3 } }),
    ...more,
  };
}

export const lineOf = ({ author, own, content, time, delivery }: Message): Line => ({
  author,
  own,
  content,
  time,
  ...(delivery && { delivery }),
});

export function scene(
  about: Partial<Conversation> & { id: string },
  messages: Message[],
  members: Member[] = [],
): Scene {
  const last = messages.at(-1);
  return {
    messages,
    members,
    conversation: {
      kind: 'dialog',
      title: '',
      time: last?.time ?? Date.now(),
      unread: 0,
      unreadCapped: false,
      mentioned: false,
      timer: 0,
      history: false,
      encryption: { state: 'encrypted', without: [] },
      pinned: false,
      archived: false,
      muted: false,
      draft: '',
      ...(last && { last: lineOf(last) }),
      ...about,
    },
  };
}

/** Of a dialog in this sample. */
export const chatWith = (peer: Person): string => peer.address.slice(2).padEnd(64, '0');

export function member(who: Person, addedBy: Person, rank?: number): Member {
  const self = who === mara;
  return {
    person: who,
    role: rank ? 'admin' : 'member',
    ...(rank && { rank }),
    since: FOUNDED,
    addedBy,
    can: { remove: !self && rank !== 1, changeRole: !self && rank !== 1, undo: !self && rank === 3 },
  };
}

/** A day in the life of Mara, with everything that a conversation can have. */
export function harbour(now: number): { known: Scene[]; strangers: Scene[] } {
  const asked = message(ada, now - 67 * MINUTE, 'Did the second node catch up last night?');
  const read = { delivery: { state: 'read', time: now - 2 * MINUTE } } as const;
  const dialog = [
    message(
      ada,
      now - 26 * HOUR,
      'The ferry is at nine. Shall I bring the spare battery, or do you still have one from the last trip?',
    ),
    message(mara, now - 25 * HOUR, 'I have one.'),
    asked,
    message(mara, now - 64 * MINUTE, {
      type: 'text',
      text: 'Yes, in four minutes. Both hold the same since 02:14. Graphs: https://example.org/sync',
      replyTo: { id: asked.id, author: ada, text: 'Did the second node catch up last night?' },
    }),
    message(ada, now - 12 * MINUTE, 'Good.'),
    message(ada, now - 11 * MINUTE, 'The tide table is in the group.'),
    message(mara, now - 3 * MINUTE, 'Thanks, I will print it.', read),
  ];
  const crew = [
    message(ken, now - 30 * HOUR, { type: 'member', change: 'added', whom: noor }),
    message(noor, now - 3 * HOUR, 'مساء الخير! متى نلتقي غدًا؟'),
    message(
      ken,
      now - 130 * MINUTE,
      'Nine, at the pier. The crane is free until noon, so everything heavy has to be on board by then: both anchors, the new mast and the stove.',
    ),
    message(mara, now - 125 * MINUTE, 'I bring the rope.', {
      delivery: { state: 'read', time: now - 2 * HOUR },
    }),
    message(ada, now - 50 * MINUTE, 'Wind from the west, 6 to 7. I would wait a day.'),
    message(ken, now - 21 * MINUTE, 'Right.'),
    message(ken, now - 20 * MINUTE, 'I moved it to Thursday.'),
  ];
  const news = [
    message(long, now - 5 * HOUR, '0.4 is out: live events'),
    message(long, now - 4 * HOUR, 'Nodes with an older version go on working.'),
  ];
  const members = [
    member(ken, ken, 1),
    member(mara, ken, 2),
    member(ada, mara, 3),
    member(noor, ada),
    member(long, ada),
  ];
  const [crewId, newsId] = [
    '9d88eab3623fa0989e62e5f62b734983c977f69f12eb321867babfcbcbaba7e9',
    'c78bb3ed5752aadf0d1ad1d9daf1eb0c8bb48caec2c60556f7ab962d4d46e7c3',
  ];
  return {
    known: [
      scene({ id: chatWith(ada), peer: ada, pinned: true }, dialog),
      scene({ id: crewId, kind: 'group', title: 'Harbour crew', role: 'admin', unread: 3 }, crew, members),
      scene(
        {
          id: newsId,
          kind: 'channel',
          title: 'Node news',
          role: 'member',
          unread: 1,
          muted: true,
          mutedUntil: Infinity,
        },
        news,
        members.slice(2),
      ),
      scene(
        {
          id: chatWith(long),
          peer: long,
          encryption: { state: 'no_key' },
          draft: 'When you are back',
        },
        [
          message(long, now - 2 * DAY, { type: 'closed', reason: 'unavailable' }),
          message(mara, now - 2 * DAY, 'Can you send that again?', {
            delivery: { state: 'waiting', offline: false, reader: long },
          }),
        ],
      ),
      scene({ id: chatWith(noor), peer: noor }, [
        message(noor, now - 3 * DAY, 'شكرًا جزيلًا'),
        message(noor, now - 2 * DAY, {
          type: 'text',
          text: 'The pier this morning',
          files: [{ name: 'pier.jpg', size: 213_004, width: 1600, height: 900, milliseconds: 0, preview: '' }],
        }),
        message(noor, now - 2 * DAY, {
          type: 'text',
          text: '',
          files: [
            { name: 'tide table December.pdf', size: 1_240_000, width: 0, height: 0, milliseconds: 0, preview: '' },
          ],
        }),
        message(
          mara,
          now - 2 * DAY,
          {
            type: 'text',
            text: 'Thanks!',
            files: [{ name: '', size: 99_000, width: 600, height: 900, milliseconds: 0, preview: '' }],
          },
          { delivery: { state: 'sending', done: 3, of: 7 } },
        ),
        message(noor, now - DAY, { type: 'reset' }),
      ]),
    ],
    strangers: [
      scene({ id: chatWith(unnamed), peer: unnamed, unread: 1 }, [
        message(unnamed, now - 2 * HOUR, 'Hello, are you the one from the ferry?'),
      ]),
      scene({ id: chatWith(imitator), peer: imitator, unread: 1 }, [
        message(
          imitator,
          now - 9 * HOUR,
          'It’s me, Ada. My new number. See <b>this</b>: https://example.org@198.51.100.7/',
        ),
      ]),
    ],
  };
}
