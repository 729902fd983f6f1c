/** How the honest people deal with the attacker in the middle of a seed. */
import type { Address } from 'model';
import type { Device } from '../histories/device';
import { pageOf } from '../histories/tab';
import { actionOf, attempt } from '../histories/user-actions';
import type { World } from '../histories/world';
import type { Ledger, Room } from './ledger';

interface Scene {
  readonly world: World;
  readonly ledger: Ledger;
  readonly attacker: Address;
}

/** Throws if the device refuses, since the rest of the seed relies on the action. */
async function mustDo(device: Device, what: string, work: Parameters<typeof attempt>[3]): Promise<void> {
  if (!(await attempt(actionOf(device), what, {}, work))) throw new Error(`${device.name} fails when it ${what}`);
}

const honestGroups = ({ rooms }: Ledger): Room[] =>
  rooms.filter(({ seniorAdmin, attackerRole }) => seniorAdmin && attackerRole !== 'stranger');

/** The network's admin takes the attacker's key out of the network, and so out of all chats. */
async function exclude({ world, ledger }: Scene, what: string, work: (admin: Device) => Promise<unknown>) {
  const admin = world.devices[0]!;
  await mustDo(admin, what, () => work(admin));
  for (const room of ledger.rooms) room.attackerIsOutSince = world.clock.now();
}

export async function setBlocked({ ledger, attacker }: Scene, device: Device, isBlocked: boolean): Promise<void> {
  await mustDo(device, `${isBlocked ? 'blocks' : 'unblocks'} her`, app => app.setBlocked(attacker, isBlocked));
  if (isBlocked) ledger.blockedSince.set(device.person, device.world.clock.now());
  else ledger.blockedSince.delete(device.person);
}

export const CHANGES_OF_STANDING = {
  async demotion({ ledger, attacker }: Scene) {
    for (const room of honestGroups(ledger).filter(({ attackerRole }) => attackerRole === 'admin')) {
      await mustDo(room.seniorAdmin!, `demotes her in ${room.name}`, app => app.setRole(room.id, attacker, 'member'));
      room.hasAttackerLostRole = true;
    }
  },

  async removal({ world, ledger, attacker }: Scene) {
    for (const room of honestGroups(ledger)) {
      await mustDo(room.seniorAdmin!, `removes her from ${room.name}`, app => app.remove(room.id, attacker));
      room.hasAttackerLostRole = true;
      room.attackerIsOutSince = world.clock.now();
    }
  },

  async block(scene: Scene) {
    const [, ben, , dora] = scene.world.devices;
    for (const device of [ben!, dora!]) await setBlocked(scene, device, true);
  },

  async expulsion(scene: Scene) {
    await exclude(scene, 'removes her from the network', ({ app }) => app.expel(scene.attacker));
    scene.ledger.hasAttackerDeparted = true;
  },

  async 'lock-out'(scene: Scene) {
    await exclude(scene, 'locks her key out', async admin => (await pageOf(admin).admin()).replace(scene.attacker));
    scene.ledger.attackerRetiredAt = scene.world.clock.now();
  },
};

export type ChangeOfStanding = keyof typeof CHANGES_OF_STANDING;
