/** What a user's devices share. This module is loaded after the first screen. */
import { DeviceList, newDevice } from './device-list';
import { DeviceMap } from './device-map';
import { Sharing, type SharingParts } from './sharing';

export interface Shared {
  readonly map: DeviceMap;
  readonly devices: DeviceList;
  /** Exchanges entries with the other devices until `end`. */
  lead(end: AbortSignal): void;
}

export async function loadShared(parts: SharingParts): Promise<Shared> {
  const { entry, device } = parts.session.store.tables;
  await entry.load();
  if (!(await device.read('this'))) await device.change('this', old => old ?? newDevice(parts.session.env));
  const [map, devices] = [new DeviceMap(parts.session), new DeviceList(parts.session)];
  return { map, devices, lead: end => new Sharing(parts, map, devices, end).start() };
}
