/** Long pauses between the rounds of a history. */
import { makeLink } from './user-actions';
import { endRound } from './oracle';
import type { World } from './world';

/** @param beforeRestart runs when the time has passed, and the devices are still off */
export async function passMonths(world: World, days: number, beforeRestart?: () => Promise<void>): Promise<void> {
  const { record, servers } = world;
  const { views } = await endRound(world);
  await world.passDays(days);

  for (const text of record.texts.values()) {
    if (text.time < servers.cutoff)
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
