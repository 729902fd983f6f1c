/** Searches and their oracle. Each verdict repeats the searches of its round, and compares them with the timelines. */
import { currentEventOf } from 'engine/features/events/format';
import { type Hits, isSent, nameIn, type Shown } from './app';
import { MINUTE } from './clock';
import type { Device } from './device';
import { isKeyOf, type Search } from './record';
import { actionOf, attempt } from './user-actions';
import type { Finding } from './verdict';
import type { View } from './view';

type Query = Pick<Search, 'words' | 'room' | 'author' | 'mentions'>;

const describe = ({ words, room, author, mentions }: Query): string =>
  `"${words}"${room ? ` in ${room.name}` : ''}${author ? ` by ${author.name}` : ''}${mentions ? ' with mentions' : ''}`;

const run = ({ app }: Device, { words, room, author, mentions }: Query): Promise<Hits> =>
  app.search({ words, chat: room?.id, author: author?.address, mentions });

/** The result is not checked, since the timelines may be changing. */
export async function search(device: Device, query: Query): Promise<void> {
  const action = { ...actionOf(device), ...query };
  device.world.record.searches.push(action);
  await attempt(action, `searches for ${describe(query)}`, {}, () => run(device, query));
}

function matches({ words, author, mentions }: Query, message: Shown, { person }: Device): boolean {
  const { content, responses, own } = message;
  if (content.type !== 'text' || !isSent(message)) return false;
  const text = currentEventOf(content, responses)?.text ?? content.text;
  const mentionsUser = !own && content.mentions?.some(one => one.person && isKeyOf(person, one.person.address));
  return (
    new RegExp(`\\b${words}`).test(text) &&
    (!author || isKeyOf(author, message.author.address)) &&
    (!mentions || mentionsUser === true)
  );
}

/** @param views all those of the device */
export async function checkSearches(device: Device, views: readonly View[]): Promise<Finding[]> {
  const { world, person, kind } = device;
  const { searches, round } = world.record;
  const findings: Finding[] = [];
  for (const query of searches.filter(one => one.round === round && one.device.person === person)) {
    if (person.isOut || (query.mentions && kind === 'Java')) continue;
    const { hits, isCapped } = (await device.app.finish(run(device, query)))!;
    const since = isCapped ? Math.min(...hits.map(({ time }) => time)) : -1;
    // The Java client searches the groups that its user has left, but does not list them.
    for (const { room, messages } of views.filter(({ row, room }) => row || kind === 'page' || !room.admin)) {
      const differs = (what: string) =>
        findings.push({ kind: 'search', device, room, what: `a search for ${describe(query)} ${what}` });
      const found = hits.filter(({ chat }) => chat === room.id);
      const wanted = (query.room ?? room) === room ? messages.filter(one => matches(query, one, device)) : [];
      for (const { id, time } of found) {
        const line = messages.find(one => one.id === id);
        // Without words, the Java client also finds the changes of a timer.
        const isRight = line && (wanted.includes(line) || (kind === 'Java' && line.content.type === 'timer'));
        if (!isRight) differs(`finds ${(line && nameIn(line)) ?? `a message at ${time}, which is not shown`}`);
      }
      for (const line of wanted) {
        const times = found.filter(({ id }) => id === line.id).length;
        const mayBeMissing = line.time <= since || (line.disappears ?? Infinity) < world.clock.now() + MINUTE;
        if (times > 1 || (times === 0 && !mayBeMissing)) differs(`finds ${nameIn(line)} ${times} times`);
      }
    }
  }
  return findings;
}
