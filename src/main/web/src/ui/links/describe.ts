import type { Link } from '../../network';
import { t, locale } from '../shared/texts';

/** "in 6 days", "in 3 hours". */
export function fromNow(time: number): string {
  const hours = Math.max(1, Math.round((time - Date.now()) / 3_600_000));
  const format = new Intl.RelativeTimeFormat(locale.value);
  return hours < 36 ? format.format(hours, 'hour') : format.format(Math.round(hours / 24), 'day');
}

/** When a link ends, or why it has ended. */
export function describeState({ state, expires }: Link): string {
  if (state !== 'live') return t(`link.state.${state}`);
  return expires === Infinity ? t('link.forever') : t('link.expires', { time: fromNow(expires) });
}

/** A link that was turned off needs no more attention. Any other may still have to be turned off. */
export const isListed = ({ state }: Link): boolean => state !== 'revoked';

/** Whether the user can give this link to somebody. */
export const isShareable = (link: Link): link is Link & { url: string } => link.state === 'live' && !!link.url;
