/** What a node sends for one text that all members of a group read. */
import { setMaxListeners } from 'node:events';
import { forEachConcurrently } from 'engine/base/lists';
import { readContent } from 'engine/protocol/records';
import { readEvents } from 'engine/sync/node/events';
import type { ChatId } from 'model';
import type { Writer } from '../support/dialogs';
import { until } from '../support/wait.mjs';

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
  cpuOfNode: () => number,
): Promise<{ events: number; bytes: number; cpuSeconds: number }> {
  const end = new AbortController();
  setMaxListeners(0, end.signal);
  const streams: Promise<unknown>[] = [];
  const failures: unknown[] = [];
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
    const stream = body!.pipeThrough(counted, { signal: end.signal });
    for await (const { type, data } of readEvents(stream, () => undefined)) {
      // A heartbeat has no data.
      if (!data) continue;
      if (type === 'end') throw new Error(`the node has ended a stream: ${data}`);
      if (type === 'ready') ready();
      if (type === 'message') texts.set(member, JSON.parse(data));
      if (type !== 'message' && type !== 'read') continue;
      events++;
      heardAt = performance.now();
    }
    throw new Error('a stream has ended');
  };

  const sendReceipt = async (member: Writer): Promise<void> => {
    const { author, hlc: position } = texts.get(member)!;
    if (author === member.address) return;
    const [{ api }, path] = [member, `/groups/${group}/messages/read`];
    await api.write(await api.prepare('POST', path, { position }, 'read', readContent(group, position)));
  };

  try {
    await forEachConcurrently(members, AT_ONCE, async member => {
      await new Promise<void>(ready =>
        streams.push(
          listen(member, ready)
            .catch(e => failures.push(e))
            .finally(ready),
        ),
      );
    });
    [events, bytes] = [0, 0];
    const cpu = cpuOfNode();
    await post();
    await until(() => texts.size + failures.length >= members.length, 'the text at all members');
    if (failures.length === 0) await forEachConcurrently(members, AT_ONCE, sendReceipt);
    const sentAt = performance.now();
    await until(() => performance.now() - Math.max(sentAt, heardAt) > QUIET_MS, 'quiet streams');
    if (failures.length > 0) throw failures[0];
    return { events, bytes, cpuSeconds: cpuOfNode() - cpu };
  } finally {
    end.abort();
    await Promise.all(streams);
  }
}
