import type { Parley } from '../../model';
import { t } from '../shared/texts';

/** Says that the server keeps what apps remove, and for how long. */
export function describeServerCopy({ connection, network }: Parley, encrypted: boolean): string {
  const copy = encrypted ? 'encrypted' : 'plain';
  const days = connection.value.messageDays ?? network.value?.settings.messageDays;
  return days ? t(`serverCopy.${copy}.days`, { count: days }) : t(`serverCopy.${copy}`);
}
