/** What a node sends for one text that all members of a group read. */
import { severalAtOnce } from 'engine/base/lists';
import { readContent } from 'engine/protocol/records';
import { readEvents } from 'engine/sync/node/events';
import type { ChatId } from 'model';
import type { Writer } from '../dialogs';
import { until } from '../wait.mjs';

const AT_ONCE = 8;
const QUIET_MS = 500;

/**
 * Opens a stream for each member, posts a text, and lets all but its author send a receipt. Counts what the streams
 * carry from the text on. The node must allow so many streams and connections from one IP address.
 */
export async function measureReaders(
  members: readonly Writer[],
  group: ChatId,
  post: () => Promise<unknown>,
): Promise<{ events: number; bytes: number }> {
  const end = new AbortController();
  const streams: Promise<void>[] = [];
  const texts = new Map<Writer, { author: string; hlc: string }>();
  let [events, bytes, heardAt] = [0, 0, 0];

  const listen = async (member: Writer, ready: () => void): Promise<void> => {
    const { body } = await member.api.request('GET', '/events', '', { signal: end.signal });
    const counted = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
      transform(chunk, next) {
        bytes += chunk.length;
        next.enqueue(chunk);
      },
    });
    for await (const { type, data } of readEvents(body!.pipeThrough(counted), () => undefined)) {
      if (type === 'ready') ready();
      if (type === 'message') texts.set(member, JSON.parse(data));
      if (type !== 'message' && type !== 'read') continue;
      events++;
      heardAt = performance.now();
    }
  };

  const sendReceipt = async (member: Writer): Promise<void> => {
    const { author, hlc: position } = texts.get(member)!;
    if (author === member.address) return;
    const [{ api }, path] = [member, `/groups/${group}/messages/read`];
    await api.write(await api.prepare('POST', path, { position }, 'read', readContent(group, position)));
  };

  try {
    await severalAtOnce(
      members,
      AT_ONCE,
      member => new Promise<void>((ready, failed) => streams.push(listen(member, ready).catch(failed))),
    );
    [events, bytes] = [0, 0];
    await post();
    await until(() => texts.size === members.length, 'the text at all members');
    await severalAtOnce(members, AT_ONCE, sendReceipt);
    const sentAt = performance.now();
    await until(() => performance.now() - Math.max(sentAt, heardAt) > QUIET_MS, 'quiet streams');
    return { events, bytes };
  } finally {
    end.abort();
    await Promise.all(streams);
  }
}
