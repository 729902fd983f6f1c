/** The service worker of a closed page, which notifies of what a push announces, and stores it. */
import { type Environment, timeoutSignal } from 'engine/base/environment';
import { TEXT } from 'engine/protocol/content';
import { compareHlc } from 'engine/protocol/records';
import type { WireMessage } from 'engine/protocol/wire';
import { SECOND } from './clock';
import type { Device } from './device';
import type { Engine } from './engine';
import { Tab } from './tab';

const DEADLINE_MS = 15 * SECOND;
/**
 * How many of the network's newest texts the pushes name, and how many deleted ones. A node that filtered them would hide
 * a defect of the page.
 */
const PUSHED_TEXTS = 4;
/** The worker fetches the pushed text and what follows it, in one page. */
const FETCHED_MESSAGES = 90;

/** It has a tab's network and disk, but no views. */
class PushWorker extends Tab {
  override get nodeUrl() {
    return undefined;
  }

  override async start(): Promise<void> {
    const engine = this.newEngine();
    const env = this.environment(engine);
    const place = { env, name: 'parley', base: new URL(this.device.home.url) };
    await this.finish(this.notify(engine, env, place.base));
    await this.finish(engine.receiveInBackground(place, timeoutSignal(env, DEADLINE_MS), []));
  }

  private async notify({ PushReader }: Engine, env: Environment, base: URL): Promise<void> {
    const { world, notifications } = this.device;
    await world.corpus.update();
    const all = world.corpus.entries.filter(({ content }) => content?.type === TEXT);
    const deleted = all.filter(one => this.isDeleted(one.wire));
    const texts = new Set([all, deleted].flatMap(some => some.slice(-PUSHED_TEXTS).map(({ wire }) => wire)));
    await PushReader.use(env, 'parley', base, timeoutSignal(env, DEADLINE_MS), async reader => {
      for (const wire of texts) {
        const { chat_id, hlc, msg_id, author, peer } = wire;
        // After a failure, the worker shows a notification without words.
        const pushed = await reader
          .read({ chat_id, hlc, msg_id, ...(peer && { peer: author }) })
          .catch(() => undefined);
        if (pushed && 'message' in pushed)
          notifications.push({
            ...world.moment,
            chat: chat_id,
            message: pushed.message,
            isDeleted: this.isDeleted(wire),
          });
      }
    });
  }

  /** Whether the only node has the senior admin's delete of a text, among the few messages that the worker fetches. */
  private isDeleted({ msg_id, chat_id, hlc }: WireMessage): boolean {
    const { record, servers, corpus } = this.device.world;
    if (servers.nodes.length > 1 || record.losses.some(({ round }) => round === record.round)) return false;
    const admin = record.rooms.find(({ id }) => id === chat_id)?.admin?.address;
    const later = corpus.entries.filter(({ wire }) => wire.chat_id === chat_id && compareHlc(wire.hlc, hlc) > 0);
    return (
      later.length < FETCHED_MESSAGES &&
      later.some(({ wire }) => wire.author === admin && wire.erases?.includes(msg_id))
    );
  }
}

/** @param atWrite the browser stops the worker when it begins so many writes; 0 for never */
export async function receiveByPush(device: Device, atWrite = 0): Promise<void> {
  const worker = new PushWorker(device);
  device.apps.push(worker);
  device.killAtWrite(atWrite);
  await worker.start();
  device.kill();
}
