/** Long pauses between the rounds of a history. */
import { DAY } from 'engine/base/time';
import { makeLink } from './user-actions';
import { endRound } from './oracle';
import type { World } from './world';

/** The default of a private network. */
const MESSAGE_DAYS = 365;

/** @param beforeRestart runs when the time has passed, and the devices are still off */
export async function passMonths(world: World, days: number, beforeRestart?: () => Promise<void>): Promise<void> {
  const { clock, record, servers } = world;
  const { views } = await endRound(world);
  world.tell(`${days} days pass, in which all devices are off`);
  world.devices.forEach(device => device.kill());
  await clock.skip(days * DAY);
  await servers.expire();

  const cutoff = Math.floor(clock.now() / DAY - MESSAGE_DAYS) * DAY;
  for (const text of record.texts.values()) {
    if (text.time < cutoff)
      text.keptBy ??= new Set(views.filter(view => view.texts.has(text.name)).map(view => view.device));
  }

  await beforeRestart?.();
  await world.heal();
  await world.settle();
  const { app } = record.people[0]!.devices[0]!;
  world.networkLink = (await app.finish(app.makeLink()))!;
  for (const room of world.groups.filter(({ link }) => link)) await makeLink(room.admin!.devices[0]!, room);
  await endRound(world);
  // Devices upload a lost message again only for 30 days, so nothing is promised for older backups.
  for (const node of servers.nodes) await servers.backUp(node);
}
