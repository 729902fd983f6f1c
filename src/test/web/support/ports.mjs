// Ports for the other programs that tests start.
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

/** Resolves with whether a socket emits this event instead of an error. */
export const emits = (socket, event) =>
  once(socket, event).then(
    () => true,
    () => false,
  );

/** Returns a port between those of the tests' nodes and the ephemeral ones, so that it stays free until its use. */
export async function freePort() {
  for (;;) {
    const port = randomInt(30_000, 32_768);
    const server = createServer().listen(port, '127.0.0.1');
    if (await emits(server, 'listening')) return once(server.close(), 'close').then(() => port);
  }
}
