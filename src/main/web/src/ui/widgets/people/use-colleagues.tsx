import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Person } from '../../../model';
import { PagingEnd } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { useLoad } from '../../shared/use-load';

const STEP = 30;

interface Colleagues {
  readonly people: readonly Person[];
  /** The infinite-scroll sentinel, to be rendered after the results. */
  readonly end: JSX.Element | null;
  /** Whether the results for the current text are still loading. */
  readonly searching: boolean;
}

/** The people of the private network whose names contain `text`, without the user's contacts. None on other servers, or without a text. */
export function useColleagues(wanted: string | undefined): Colleagues {
  const parley = useParley();
  const text = wanted ?? '';
  const size = wanted === undefined ? 0 : parley.network.value?.people;
  const contacts = parley.contacts.value;
  const me = parley.me.value?.address;
  const [paging, setPaging] = useState({ text, limit: STEP });
  const limit = paging.text === text ? paging.limit : STEP;
  const { value, problem } = useLoad(
    async () => (size ? { text, ...(await parley.colleagues.find({ text: text.trim(), limit })) } : undefined),
    [text, limit, size],
  );
  const known = useMemo(() => new Set(contacts.map(({ address }) => address)), [contacts]);
  const isCurrent = value?.text === text;
  const people = useMemo(
    () =>
      // After a failure, do not keep showing the results of an earlier query.
      (problem && !isCurrent ? [] : (value?.colleagues ?? []))
        .map(({ person }) => person)
        .filter(({ address, blocked }) => address !== me && !blocked && !known.has(address)),
    [value, problem, known],
  );
  const loaded = value?.colleagues.length ?? 0;
  const hasMore = isCurrent && loaded < value.total;
  return {
    people,
    end: hasMore ? <PagingEnd key={loaded} onReached={() => setPaging({ text, limit: loaded + STEP })} /> : null,
    searching: !!size && !isCurrent && !problem,
  };
}
