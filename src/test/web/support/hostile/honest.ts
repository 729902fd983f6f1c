/** What the honest people do. Each action does nothing if the device does not offer it. */
import { DAY } from 'engine/base/time';
import { encodeRsvp, eventFormat, withText } from 'engine/features/events/format';
import { pollFormat, pollText, voteFor } from 'engine/features/polls/format';
import type { Address, Answer, Content, Parley } from 'model';
import { isSent, type OpenChat, type Shown } from '../histories/app';
import type { Device } from '../histories/device';
import type { SeededRandom, Table } from '../histories/seeded-random';
import { Tab } from '../histories/tab';
import { actionOf, attempt } from '../histories/user-actions';
import type { Change, Ledger, Room, Text } from './ledger';

export type TextRow = Shown & { readonly content: Extract<Content, { type: 'text' }> };

export const isText = (row: Shown): row is TextRow => row.content.type === 'text';

/** A person who looks at a chat. */
export class Visit {
  /** Undefined for the Java client. */
  readonly page: Parley | undefined;

  constructor(
    readonly ledger: Ledger,
    readonly device: Device,
    readonly room: Room,
    readonly chat: OpenChat,
    readonly attacker: Address,
    readonly rng: SeededRandom,
  ) {
    this.page = device.app instanceof Tab ? device.app.parley : undefined;
  }

  /** Picks one of the texts on the screen. */
  row(test: (row: TextRow) => unknown = () => true): TextRow | undefined {
    return this.rng.pick(this.chat.messages.filter(isText).filter(isSent).filter(test));
  }

  textOf({ author, content }: TextRow): Text | undefined {
    return this.ledger.find(author.address, this.room, content.text);
  }

  newName(form: Text['form']): string {
    return `${form} ${this.ledger.texts.length}`;
  }

  /** Performs an action, and returns whether the device has accepted it. */
  do(what: string, work: () => Promise<unknown>): Promise<boolean> {
    this.ledger.actions++;
    return attempt(actionOf(this.device), `${what} in ${this.room.name}`, {}, work);
  }

  async write(form: Text['form'], words: string, send: () => Promise<unknown>, room = this.room): Promise<void> {
    const text = { author: this.device.person, room, versions: [words], readers: new Set(room.members), form };
    this.ledger.texts.push(text);
    if (!(await this.do(`writes ${JSON.stringify(words)} for ${room.name}`, send))) text.readers.clear();
  }

  /** A person reacts and responds to an honest text once at most, so that each change in the ledger stays visible. */
  async change<T>(changes: Change<T>[], row: TextRow, value: T, send: () => Promise<unknown>): Promise<void> {
    const [author, target] = [this.device.person, this.textOf(row)];
    if (target && changes.some(one => one.author === author && one.target === target)) return;
    changes.push({ author, room: this.room, target, value });
    await this.do(`answers ${row.id.slice(0, 8)} with ${JSON.stringify(value)}`, send);
  }

  respond(row: TextRow, answer: Answer, send = () => this.page!.opened.value!.respond(row.id, answer)) {
    return this.change(this.ledger.responses, row, answer, send);
  }
}

export async function write(visit: Visit, replyTo?: TextRow): Promise<void> {
  const words = visit.newName('text');
  await visit.write('text', words, () => visit.chat.send(words, replyTo?.id, undefined));
}

async function edit(visit: Visit): Promise<void> {
  const row = visit.row(one => one.own && visit.textOf(one)?.form === 'text' && visit.chat.offers('edit', one.id));
  if (!row) return;
  const { versions } = visit.textOf(row)!;
  const words = `${versions[0]} edit ${versions.length}`;
  versions.push(words);
  await visit.do(`edits to "${words}"`, () => visit.chat.edit(row.id, words));
}

async function react(visit: Visit): Promise<void> {
  const { ledger, chat } = visit;
  const row = visit.row(({ id }) => chat.offers('react', id));
  const emoji = String.fromCodePoint(0x1f400 + ledger.reactions.length);
  if (row) await visit.change(ledger.reactions, row, emoji, () => chat.react(row.id, emoji));
}

export async function askPoll(visit: Visit): Promise<void> {
  const poll = { question: visit.newName('poll'), options: ['a', 'b', 'c'], several: false };
  await visit.write('poll', pollText(poll), () => visit.chat.sendPoll(poll));
}

/** The Java client does not say which rows are polls, so it votes only in honest ones. */
async function vote(visit: Visit): Promise<void> {
  const row = visit.row(one => pollFormat.decode(one.content) ?? visit.textOf(one)?.form === 'poll');
  const options = [visit.rng.below(2)];
  if (row) await visit.respond(row, voteFor(options), async () => void (await visit.chat.vote(row.id, options)));
}

export async function planEvent(visit: Visit): Promise<void> {
  const { page, device } = visit;
  const name = visit.newName('event');
  const schedule = { start: device.world.clock.now() + 3 * DAY, minutes: 90, place: '', count: 2, zone: 'UTC' };
  const event = withText({ ...schedule, title: `The ${name}`, description: `About ${name}` }, name);
  if (page) await visit.write('event', event.text, () => page.opened.value!.send(eventFormat.encode(event)));
}

async function answerEvent(visit: Visit): Promise<void> {
  const row = visit.row(({ content }) => eventFormat.decode(content));
  if (!row) return;
  const event = eventFormat.decode(row.content)!;
  const child = `child ${visit.ledger.responses.length}`;
  await visit.respond(row, encodeRsvp({ index: 0, start: event.start }, 'yes', child));
}

async function pin(visit: Visit): Promise<void> {
  const row = visit.page && visit.device.app.rowOf(visit.room.id)?.role === 'admin' && visit.row();
  if (row) await visit.do(`pins ${row.id.slice(0, 8)}`, () => visit.chat.pin(row.id, true));
}

/** Only plain words are forwarded, since the ledger would have to predict the copy of anything else. */
async function forward(visit: Visit): Promise<void> {
  const { page, ledger, device, rng } = visit;
  const row = visit.row(({ content }) => /^(text|evil) \d+$/.test(content.text) && !content.mentions && !content.files);
  const room = rng.pick(ledger.rooms.filter(one => ledger.mayWrite(one, device.person) && device.app.rowOf(one.id)));
  if (!page || !row || !room || ledger.find(device.person.address, room, row.content.text)) return;
  await visit.write('forward', row.content.text, () => page.opened.value!.forward(row.id, [room.id]), room);
}

/** Does what the Delete button does for a row of the attacker: an admin of the network purges it. */
async function moderate(visit: Visit): Promise<void> {
  const { page, chat, room, attacker } = visit;
  const row = visit.row(({ author }) => author.address === attacker);
  if (!row) return;
  if (page?.network.value?.role === 'admin' && room.kind === 'group') {
    const purge = async () => (await page.admin()).purge({ messages: [row.id] });
    if (await visit.do(`purges ${row.id.slice(0, 8)}`, purge)) visit.ledger.purged.add(row.id);
  } else if (chat.offers('delete', row.id)) {
    await visit.do(`deletes ${row.id.slice(0, 8)}`, () => chat.delete(row.id));
  }
}

export const ACTIONS: Table<(visit: Visit) => Promise<void>> = {
  text: [2, write],
  reply: [3, visit => write(visit, visit.row())],
  edit: [2, edit],
  reaction: [2, react],
  poll: [1, askPoll],
  vote: [2, vote],
  event: [2, planEvent],
  answer: [3, answerEvent],
  pin: [1, pin],
  forward: [1, forward],
  moderation: [5, moderate],
};
