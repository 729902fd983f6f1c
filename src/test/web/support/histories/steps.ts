/** A history as plain data. Steps refer to devices, people, chats, texts and nodes by name. */
type Check<T> = (value: unknown) => value is T;

/** The fields of an object, each with the check of its value. */
export type Schema = Readonly<Record<string, Check<unknown>>>;
type Fields<S> = { readonly [Field in keyof S]: S[Field] extends Check<infer T> ? T : never };

const name = (value: unknown): value is string => typeof value === 'string' && value !== '';
const nameOrNull = (value: unknown): value is string | null => value === null || name(value);
const names = (value: unknown): value is string[] => Array.isArray(value) && value.every(name);
const word = (value: unknown): value is string => name(value) && /^\w+$/.test(value);
const wordOrNull = (value: unknown): value is string | null => value === null || word(value);
const integer = (value: unknown): value is number => Number.isInteger(value);
const count = (value: unknown): value is number => integer(value) && value >= 0;
const oneOf =
  <const T>(...allowed: T[]) =>
  (value: unknown): value is T =>
    allowed.includes(value as T);
const flag = oneOf(true, false);
const kind = oneOf('page', 'Java');
const requests = oneOf('requests', 'writes', 'messages');

/** The number of nodes, and the client on each founder's first device. `setUp` in `history.ts` adds their chats. */
export const SETUP = { nodes: oneOf(1, 2, 3), Ada: kind, Ben: kind, Cem: kind, Dora: kind };

/** The arguments of each action. `name` is the name of what the step creates. */
export const ARGUMENTS = {
  text: { device: name, chat: name, name: word },
  file: { device: name, chat: name, name: word },
  poll: { device: name, chat: name, name: word },
  /** Mentions `person`. */
  mention: { device: name, chat: name, name: word, person: name },
  event: { device: name, chat: name, name: word },
  /** Cancels the event `text`. `name` is that of the notice. */
  cancellation: { device: name, text: word, name: word },
  'event title': { device: name, text: word },
  'event answer': { device: name, text: word },
  reply: { device: name, text: word, name: word },
  edit: { device: name, text: word },
  reaction: { device: name, text: word, undo: flag },
  vote: { device: name, text: word, undo: flag },
  /** Presses a button of `text`, as if its author were a bot. */
  press: { device: name, text: word },
  pin: { device: name, text: word, undo: flag },
  delete: { device: name, text: word },
  'restore text': { device: name, text: word },
  purge: { device: name, text: word },
  'undo purge': { device: name, text: word },
  read: { device: name, chat: name },
  mute: { device: name, chat: name, undo: flag },
  block: { device: name, person: name },
  unblock: { device: name, person: name },
  /** Searches for the beginning of a word, or only by the filters. `person` is the author. */
  search: { device: name, words: wordOrNull, chat: nameOrNull, person: nameOrNull, mentions: flag },
  timer: { device: name, chat: name },
  rename: { device: name, chat: name },
  add: { device: name, chat: name, person: name },
  'backdated add': { device: name, chat: name, person: name },
  role: { device: name, chat: name, person: name, role: oneOf('admin', 'member') },
  remove: { device: name, chat: name, person: name },
  leave: { device: name, chat: name },
  join: { device: name, chat: name },
  /** Joins by the link of `chat`, or by the link of the network if `chat` is null. */
  newcomer: { name, kind, node: name, chat: nameOrNull, lostAnswers: count },
  'removal from the network': { device: name, person: name },
  /** Asks to join, by the link with approval. */
  applicant: { name, node: name },
  approval: { device: name, person: name },
  /** Leaves the club, and deletes the account's data. */
  'leave the club': { device: name },
  'leave without deleting': { device: name },
  'lock-out': { device: name },
  /** The admin makes the link by which `person` can replace a key that is locked out. */
  'replacement link': { device: name, person: name },
  replacement: { device: name },
  /** The device is named "Ben's laptop" or "Ben's Java laptop". */
  'another device': { person: name, kind, node: name },
  /** The device picks `members` from its group `from`. */
  'new group': { device: name, name, from: name, members: names, hasHistory: flag },

  offline: { device: name },
  killed: { device: name },
  'killed while it stores': { device: name, atWrite: count },
  'killed before an answer': { device: name, to: requests },
  'lost answers': { device: name, to: requests, count },
  'bad gateway': { device: name, count },
  'rate limit': { device: name, to: requests, count },
  'buffering proxy': { device: name },
  'lost database': { device: name },
  'wrong clock': { device: name, seconds: integer },
  'lying node': { device: name, lie: oneOf('ignores conditions', 'forges adds') },
  /** Closes the page, and runs its service worker, which is stopped at a write unless `atWrite` is 0. */
  push: { device: name, atWrite: count },
  restart: { device: name },
  'open tab': { device: name },
  'close tab': { device: name },
  recovery: { device: name },
  'time passes': { seconds: count },

  backup: { node: name },
  restore: { node: name },
  'node killed': { node: name },
  'node clock': { node: name, seconds: integer },
  split: { node: name },
  failover: { node: name },
  'lost disk': { node: name },
  reunion: { node: name },

  /** Ends all faults and runs the oracle. The oracle also runs after the last step of every history. */
  'end round': {},
  /** Ends the round too. Then the nodes delete what has expired, and the admins replace their links. */
  'months pass': { days: count },
};

/**
 * The fields that every step may have. After the step, `wait` runs `World.quiet` or `World.settle`. Without `wait`, the
 * next step begins while the devices are still working.
 */
export const OPTIONS = { wait: oneOf(undefined, 'quiet', 'settle') };

export type Setup = Fields<typeof SETUP>;
export type Action = keyof typeof ARGUMENTS;
export type Step<A extends Action = Action> = {
  [One in A]: { readonly action: One } & Fields<(typeof ARGUMENTS)[One]> & Partial<Fields<typeof OPTIONS>>;
}[A];

export interface History {
  readonly setup: Setup;
  readonly steps: readonly Step[];
}
