import { useEffect, useState } from 'preact/hooks';
import type { Address, Person } from '../../model';
import { useParley } from './context';
import { reportUnexpected } from './errors';

const FIRST_DELAY_MS = 1_000;
const LAST_DELAY_MS = 32_000;

/**
 * Looks up the person with an address. Retries with backoff while there is no name, since a new name arrives a little
 * later.
 */
export function usePerson(address: Address | undefined): Person | undefined {
  const parley = useParley();
  const [person, setPerson] = useState<Person>();
  useEffect(() => {
    setPerson(undefined);
    if (!address) return undefined;
    let wanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const look = async (delay: number): Promise<void> => {
      const unknown: Person = { address, name: '' };
      const found = (await parley.people.lookUp(address).catch(reportUnexpected)) ?? unknown;
      if (!wanted) return;
      setPerson(found);
      if (!found.name && delay <= LAST_DELAY_MS) timer = setTimeout(() => void look(2 * delay), delay);
    };
    void look(FIRST_DELAY_MS);
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [address]);
  return person;
}
