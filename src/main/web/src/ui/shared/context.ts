import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Parley } from '../../model';

export const ParleyContext = createContext<Parley | null>(null);

export function useParley(): Parley {
  const parley = useContext(ParleyContext);
  if (!parley) throw new Error('no engine above this component');
  return parley;
}
