import type { ReadonlySignal } from '@preact/signals';
import type { Events } from '../../../engine/features/events/api';
import { useParley } from '../../shared/context';
import { useLoad } from '../../shared/use-load';

/** Loads the user's events, and follows one query of them. `events` is undefined until then. */
export function useEvents<T>(query: (events: Events) => Promise<ReadonlySignal<T>>) {
  const { features } = useParley();
  const { value: loaded, problem } = useLoad(async () => {
    const events = await features.events();
    return { events, result: await query(events) };
  }, [features]);
  return { events: loaded?.events, result: loaded?.result.value, problem };
}
