import { useEffect, useRef, useState } from 'preact/hooks';
import { DAY } from '../../../engine/base/time';
import type { ChatId } from '../../../model';
import type { Link } from '../../../network';
import { type Action, useAction } from '../../components/action';
import { useParley } from '../../shared/context';
import { reportUnexpected } from '../../shared/errors';
import { isListed, isShareable } from './describe';

/** The interval for polling a link's state, since no event reports its use. */
const POLL_MS = 3_000;

/** A kind of link: those of one group, or those to the network. The user chooses one `Option` of a link. */
interface LinkSource<Option> {
  readonly chat?: ChatId;
  /** Which of the group's or network's links belong to this kind. */
  readonly includes?: (link: Link) => boolean;
  /** Which of them may be shown first; by default any. */
  readonly opensOn?: (link: Link) => boolean;
  readonly initial: Option;
  readonly optionOf: (link: Link) => Option;
  readonly create: (option: Option) => Promise<Link>;
}

export interface SharedLink extends Omit<Action, 'run'> {
  /** The link to share. */
  readonly link?: Link & { url: string };
  readonly others: readonly Link[];
  readonly create: () => void;
  readonly markShared: () => void;
  readonly drop: (link: Link) => void;
}

export const daysOf = ({ created, expires }: Link): number => Math.round((expires - created) / DAY);

/**
 * Returns the user's newest live link of a kind, and creates one if there is none. Links are immutable, so `change`
 * switches to another one.
 */
export function useLink<Option>(source: LinkSource<Option>): SharedLink & { change: (option: Option) => void } {
  const { links } = useParley();
  const { run, ...action } = useAction();
  const [all, setAll] = useState<readonly Link[]>([]);
  const [shownId, setShownId] = useState<string>();
  /** A link that was created here, and has been neither copied nor shared. */
  const unshared = useRef<Link>(undefined);
  const link = all.filter(isShareable).find(({ id }) => id === shownId);
  const list = async (): Promise<Link[]> =>
    (await links.list(source.chat)).filter(isListed).filter(source.includes ?? (() => true));
  const drop = (dropped: Link): void => setAll(known => known.filter(({ id }) => id !== dropped.id));
  const create = async (option: Option): Promise<void> => {
    const created = await source.create(option);
    // Every member can share a poster as soon as it exists.
    unshared.current = created.leadsTo === 'poster' ? undefined : created;
    setAll(known => [created, ...known.filter(({ id }) => id !== created.id)]);
    setShownId(created.id);
  };
  const load = async (): Promise<void> => {
    const listed = await list();
    setAll(listed);
    const first = listed.filter(isShareable).find(source.opensOn ?? (() => true));
    setShownId(first?.id);
    // Create no link automatically if one exists: the user may only want to revoke another admin's.
    if (!first && !listed.some(one => one.state === 'live' && source.chat)) await create(source.initial);
  };
  const change = async (wanted: Option): Promise<void> => {
    const replaced = unshared.current?.id === link!.id && link!.used === 0 ? link : undefined;
    const existing = all.find(one => isShareable(one) && source.optionOf(one) === wanted);
    if (existing) setShownId(existing.id);
    else await create(wanted);
    // If the revocation fails, the replaced link stays listed, and can be revoked manually.
    if (replaced) await links.revoke(replaced).then(() => drop(replaced), reportUnexpected);
  };
  useEffect(() => void run(load), []);
  const mayChange = !action.busy && link !== undefined;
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
    others: all.filter(one => one !== link),
    create: () => void run(() => create(link ? source.optionOf(link) : source.initial)),
    change: option => void run(() => change(option)),
    markShared: () => (unshared.current = undefined),
    drop,
  };
}
