/** What a user's devices share. This module is loaded after the first screen. */
import type { User } from '../../user';
import { DeviceList, newDevice } from './device-list';
import { DeviceMap } from './device-map';
import { Sharing } from './sharing';

export interface Shared {
  readonly map: DeviceMap;
  readonly devices: DeviceList;
  /** Exchanges entries with the other devices until `end`. */
  lead(end: AbortSignal): void;
}

export async function loadShared(user: User): Promise<Shared> {
  const { entry, device } = user.session.store.tables;
  await entry.load();
  if (!(await device.read('this'))) await device.change('this', old => old ?? newDevice(user.session.env));
  const [map, devices] = [new DeviceMap(user.session), new DeviceList(user.session)];
  return { map, devices, lead: end => new Sharing(user, map, devices, end).start() };
}
