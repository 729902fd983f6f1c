/** The service worker of a closed page, which stores what a push announces. */
import { timeoutSignal } from 'engine/base/environment';
import { SECOND } from './clock';
import type { Device } from './device';
import { Tab } from './tab';

const DEADLINE_MS = 15 * SECOND;

/** It has a tab's network and disk, but no views. */
class PushWorker extends Tab {
  override get nodeUrl() {
    return undefined;
  }

  override async start(): Promise<void> {
    const engine = this.newEngine();
    const env = this.environment(engine);
    const place = { env, name: 'parley', base: new URL(this.device.home.url) };
    await this.finish(engine.receiveInBackground(place, timeoutSignal(env, DEADLINE_MS), []));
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
