import type { Link } from '../../../network';
import { someNames } from '../../shared/descriptions';
import { currentTime } from '../../shared/environment';
import { nameOf } from '../../shared/person';
import { t, locale } from '../../shared/texts';

/** Formats a future time relatively: "in 6 days", "in 3 hours". */
function fromNow(time: number): string {
  const hours = Math.max(1, Math.round((time - currentTime()) / 3_600_000));
  const format = new Intl.RelativeTimeFormat(locale.value);
  return hours < 36 ? format.format(hours, 'hour') : format.format(Math.round(hours / 24), 'day');
}

/** Describes when an invite link expires, or why it is no longer valid. */
export function describeState({ state, expires }: Link): string {
  if (state !== 'live') return t(`link.state.${state}`);
  return expires === Infinity ? t('link.forever') : t('link.expires', { time: fromNow(expires) });
}

/** Describes a link's state, and who has joined with it. */
export function describeUse(link: Link): string {
  const { leadsTo, joined, used, uses } = link;
  const names = (leadsTo !== 'node' && someNames(joined, used)) || used;
  const parts = [uses === 1 && t('link.once'), describeState(link), used > 0 && t('link.joinedNames', { names })];
  return parts.filter(Boolean).join(' · ');
}

export const describeMaker = ({ maker }: Link): string =>
  !maker ? t('invited') : maker.isMe ? t('link.own') : t('link.by', { name: nameOf(maker) });

/** Whether to list a link. A used-up link for many may have leaked, and revoking it can remove all who joined. */
export const isListed = ({ state, used }: Link): boolean => (state === 'used_up' ? used > 1 : state !== 'revoked');

/** Whether the user can give this link to somebody. */
export const isShareable = (link: Link): link is Link & { url: string } => link.state === 'live' && !!link.url;
