import type { Content, Message, Person } from 'model';
import { ada, chatWith, DAY, HOUR, ken, mara, member, message, MINUTE, person, type Scene, scene } from './people';

const jonas = person('0x7d3e91a04c5b28f6e0a17b94d2c86f35a0e4b719', 'Jonas Weber');
const priya = person('0x2a86f0c7d19e43b5a7c20e68f4b19d03c7e5a842', 'Priya Nair');
const tom = person('0xe19b54d7a3086cf2b94e7015d8a3c62f9b07d1e5', 'Tom Becker');
const lena = person('0x38c5a2e9f7014db6c83a5f92e07b41d6a9c3f058', 'Lena Hoffmann');
const sofia = person('0xa4f7083be6d25c91f0b84a37c5e9126d0f8b7a3c', 'Sofia Rossi');
const omar = person('0x6b0d9c41e85f37a2d6c019b7f3a84e50c2d7169f', 'Omar Haddad');
const elise = person('0xf25a7e18c0b9463d7a15e8c4b0629fd3e71a85b6', 'Élise Martin');
const piotr = person('0x13e8b6f5a92c07d4e3b6810fa5d79c24b8f06e7a', 'Piotr Nowak');
const hannah = person('0x8e47d12a6f3b95c08d2e74a1b9f5036ce4a2d8c1', 'Hannah Clarke');
const diego = person('0x59a1c8f3072de6b49f5c3a80e1d7b264a6c90f3d', 'Diego Álvarez');
const yuki = person('0xbc6f35907a8e1d42c7f09b63d4a2e815f0b3c794', 'Yuki Tanaka');

export const CLUB = '4e7a19c0d5b3f8261a9e04c7b6d2f35881c0e9a7d4b6235f0a8c71e3d9b5f642';
export const ROWERS = [jonas, priya, tom, lena, sofia, omar, elise, piotr, hannah, diego, yuki];

const file = (name: string, size: number, width = 0, height = 0, text = ''): Content => ({
  type: 'text',
  text,
  files: [{ name, size, width, height, milliseconds: 0, preview: '' }],
});

const reacted = (...all: [emoji: string, count: number, own?: boolean][]): Partial<Message> => ({
  reactions: all.map(([emoji, count, own = false]) => ({ emoji, count, own })),
});

function reply(author: Person, time: number, to: Message, text: string, more: Partial<Message> = {}): Message {
  const quoted = to.content.type === 'text' ? to.content.text : '';
  return message(author, time, { type: 'text', text, replyTo: { id: to.id, author: to.author, text: quoted } }, more);
}

/** A large group that Mara joined yesterday, and two archived dialogs with its members. */
export function club(now: number): Scene[] {
  const earlier = Array.from({ length: 28 }, (_, i) =>
    message(ROWERS[i % 7]!, now - 4 * DAY + i * 2 * HOUR, { type: 'closed', reason: 'waiting' }),
  );
  const yesterday = (minutes: number): number => now - DAY - 3 * HOUR + minutes * MINUTE;
  const today = (minutes: number): number => now - 3 * HOUR + minutes * MINUTE;
  const read = { delivery: { state: 'read' } } as const;
  const plan = message(
    jonas,
    yesterday(31),
    'Plan for Saturday: we meet at the boathouse at 7:30, rig the eight and the two doubles, and are on the water by eight. The lock is closed for repairs, so we turn at the railway bridge. Bring a dry set of clothes.',
  );
  const trailer = message(tom, today(41), 'Who can tow the trailer to the regatta?');
  const messages = [
    ...earlier,
    message(jonas, yesterday(0), { type: 'member', change: 'added', whom: mara }),
    message(jonas, yesterday(1), { type: 'member', change: 'made_admin', whom: mara }),
    message(
      jonas,
      yesterday(2),
      'Everyone, this is Mara. She takes over the training plan from me.',
      reacted(['👋', 4]),
    ),
    message(priya, yesterday(4), 'Welcome, Mara!'),
    message(tom, yesterday(5), '👋'),
    message(mara, yesterday(9), 'Thanks! Glad to be here.', read),
    message(mara, yesterday(10), 'When is the next outing?', read),
    plan,
    message(jonas, yesterday(32), 'We still need a cox.'),
    message(jonas, yesterday(32.5), 'Anyone?'),
    reply(lena, yesterday(47), plan, 'I can cox, but I have to leave at ten.', { edited: yesterday(48) }),
    message(sofia, yesterday(95), 'The forecast says fog until nine: https://example.org/weather'),
    message(mara, yesterday(120), { type: 'member', change: 'added', whom: yuki }),
    message(priya, today(0), file('boathouse.jpg', 284_113, 1600, 1200)),
    message(priya, today(0.2), file('eight.jpg', 301_870, 1600, 900)),
    message(priya, today(0.4), file('oars.jpg', 197_452, 900, 1600)),
    message(
      priya,
      today(0.6),
      file('sunrise.jpg', 243_009, 1600, 1067, 'This morning, before the wind came up'),
      reacted(['❤️', 5, true], ['🔥', 2]),
    ),
    message(omar, today(12), 'Beautiful.'),
    trailer,
    reply(mara, today(44), trailer, 'I can, if somebody helps me load it on Friday.', { delivery: { state: 'sent' } }),
    message(tom, today(130), 'Great, I will be there at six.'),
    message(elise, today(141), file('Regatta schedule.pdf', 482_300)),
    message(
      elise,
      today(142),
      'Our first race is at 10:40, lane 3. Please check that your name is spelled correctly, because the list goes to the organisers tonight.',
    ),
    message(piotr, today(148), 'Mine is fine'),
    message(hannah, today(153), 'Has anybody seen a blue jacket? I left it on the rack.'),
    message(diego, today(155), 'It’s in the office.', reacted(['🙏', 1])),
  ];
  const members = [
    member(jonas, jonas, 1),
    { ...member(mara, jonas, 2), since: yesterday(0) },
    ...[...ROWERS.slice(1), ada, ken].map(one =>
      one === yuki ? { ...member(one, mara), since: yesterday(120) } : member(one, jonas),
    ),
  ];
  return [
    scene({ id: CLUB, kind: 'group', title: 'Rowing club', role: 'admin', unread: 6 }, messages, members),
    scene({ id: chatWith(tom), peer: tom, archived: true }, [
      message(tom, now - 12 * DAY, 'Do you still have my spanner?'),
      message(mara, now - 12 * DAY + HOUR, 'It is in your locker.', { delivery: { state: 'read' } }),
    ]),
    scene({ id: chatWith(sofia), peer: sofia, archived: true }, [
      message(sofia, now - 20 * DAY, 'Thanks for the lift!'),
    ]),
  ];
}
