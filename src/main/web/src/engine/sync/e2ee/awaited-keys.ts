/** Messages that wait because the other user of their dialog has no public key. */
import { effect, type ReadonlySignal } from '@preact/signals';
import { keyOf } from '../../protocol/identity';
import type { Status } from '../../store/status';
import { identityOf, type People } from '../people';
import type { Session } from '../session';

const ASK_EVERY_MS = 15_000;

/** Sends each waiting message as soon as its recipient publishes an encryption key. Runs until `end` aborts. */
export function sendWhenKeysCome(
  { store, background }: Session,
  people: People,
  status: ReadonlySignal<Status>,
  end: AbortSignal,
): void {
  if (end.aborted) return;
  const { outgoing, chat, person } = store.tables;
  const failed = () =>
    outgoing.all().flatMap(one => {
      const peer = one.problem?.code === 'no_key' && chat.get(one.chat)?.peer;
      return peer ? { id: one.id, peer } : [];
    });
  const stop = effect(() => {
    const ready = failed().filter(({ peer }) => keyOf(identityOf(person.get(peer))));
    if (ready.length > 0)
      background(
        outgoing.changeAll(new Map(ready.map(({ id }) => [id, old => old && { ...old, problem: undefined }]))),
      );
  });
  // Poll, since a node that is not private sends no identity events for a dialog that does not exist yet.
  const stopAsking = store.env.every(ASK_EVERY_MS, () => {
    if (status.value.state === 'live' && !store.tables.network.get('current')?.roster)
      background(
        people.askAll(
          failed().map(({ peer }) => peer),
          0,
        ),
      );
  });
  end.addEventListener('abort', () => {
    stop();
    stopAsking();
  });
}
