import { useEffect, useRef, useState } from 'preact/hooks';
import { DAY } from '../../engine/base/time';
import type { ChatId } from '../../model';
import type { Link, LinkOptions } from '../../network';
import { type Action, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { reportUnexpected } from '../shared/errors';
import { isListed, isShareable } from './describe';

/** The interval for polling a link's state, since no event reports its use. */
const POLL_MS = 3_000;

/** A kind of link: those of one group, those to the user, or those to the network. */
export interface LinkSource {
  readonly chat?: ChatId;
  /** Which of the group's or network's links belong to this kind. */
  readonly includes?: (link: Link) => boolean;
  readonly create: (options: LinkOptions) => Promise<Link>;
}

interface State extends Omit<Action, 'run'> {
  /** The link to share. */
  readonly link?: Link & { url: string };
  /** The link that was shown, if it has been used up since. */
  readonly spent?: Link;
  readonly others: readonly Link[];
  readonly create: (options?: LinkOptions) => void;
  /** Switches to a link with other limits, since an existing link is immutable. */
  readonly change: (options: LinkOptions) => void;
  readonly markShared: () => void;
  readonly drop: (link: Link) => void;
}

export const daysOf = ({ created, expires }: Link): number => Math.round((expires - created) / DAY);

/** The user's newest live link of a kind. If nobody has a link of that kind, it creates one. */
export function useLink(source: LinkSource): State {
  const { links } = useParley();
  const { run, ...action } = useAction();
  const [all, setAll] = useState<readonly Link[]>([]);
  const [shownId, setShownId] = useState<string>();
  /** A link that was created here, and has been neither copied nor shared. */
  const unshared = useRef<Link>(undefined);
  const link = all.filter(isShareable).find(({ id }) => id === shownId);
  const spent = all.find(({ id, state }) => id === shownId && state === 'used_up');
  const list = async (): Promise<Link[]> =>
    (await links.list(source.chat)).filter(isListed).filter(source.includes ?? (() => true));
  const drop = (dropped: Link): void => setAll(known => known.filter(({ id }) => id !== dropped.id));
  const create = async (options: LinkOptions): Promise<void> => {
    const created = (unshared.current = await source.create(options));
    setAll(known => [created, ...known.filter(({ id }) => id !== created.id)]);
    setShownId(created.id);
  };
  const load = async (): Promise<void> => {
    const listed = await list();
    setAll(listed);
    setShownId(listed.find(isShareable)?.id);
    // Create no link automatically if one exists: the user may only want to revoke another admin's.
    if (!listed.some(one => isShareable(one) || (one.state === 'live' && source.chat))) await create({});
  };
  const change = async (options: LinkOptions): Promise<void> => {
    const wanted = { days: daysOf(link!), uses: link!.uses, ...options };
    const replaced = unshared.current?.id === link!.id ? link : undefined;
    const existing = all.find(one => isShareable(one) && daysOf(one) === wanted.days && one.uses === wanted.uses);
    if (existing) setShownId(existing.id);
    else await create(wanted);
    // If the revocation fails, the replaced link stays listed, and can be revoked manually.
    if (replaced) await links.revoke(replaced).then(() => drop(replaced), reportUnexpected);
  };
  useEffect(() => void run(load), []);
  // Keep polling after the join, since a newcomer publishes a name only afterwards.
  const mayChange = !action.busy && (link !== undefined || (spent?.uses === 1 && !spent.joined[0]?.name));
  useEffect(() => {
    if (!mayChange) return undefined;
    let wanted = true;
    let isAsking = false;
    const poll = async (): Promise<void> => {
      if (document.hidden || isAsking) return;
      isAsking = true;
      const listed = await list().catch(reportUnexpected);
      isAsking = false;
      if (wanted && listed) setAll(listed);
    };
    const timer = setInterval(poll, POLL_MS);
    const pollNow = (): void => void poll();
    document.addEventListener('visibilitychange', pollNow);
    return () => {
      wanted = false;
      clearInterval(timer);
      document.removeEventListener('visibilitychange', pollNow);
    };
  }, [mayChange, shownId]);
  return {
    ...action,
    link,
    spent,
    others: all.filter(one => one !== link && one !== spent),
    create: options => void run(() => create(options ?? {})),
    change: options => void run(() => change(options)),
    markShared: () => (unshared.current = undefined),
    drop,
  };
}
