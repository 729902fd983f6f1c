/** The state that is synced between a user's devices. This module is loaded lazily. */
import { DeviceList, newDevice } from './device-list';
import { DeviceMap } from './device-map';
import { Sharing, type SharingParts } from './sharing';

export interface Shared {
  readonly map: DeviceMap;
  readonly devices: DeviceList;
  /** Syncs the device map with the other devices until `end` aborts. */
  lead(end: AbortSignal): void;
}

export async function loadShared(parts: SharingParts): Promise<Shared> {
  const { entry, device } = parts.session.store.tables;
  await entry.load();
  if (!(await device.read('this'))) await device.change('this', old => old ?? newDevice(parts.session.env));
  const [map, devices] = [new DeviceMap(parts.session), new DeviceList(parts.session)];
  return { map, devices, lead: end => new Sharing(parts, map, devices, end).start() };
}
