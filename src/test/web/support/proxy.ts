import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';

/** What a proxy holds back until a response is complete. */
export type Buffering = 'response' | 'body' | undefined;

/**
 * A proxy between a browser and its node, which can be disconnected. What `answers` takes does not reach the node.
 * With several nodes it is a load balancer, which sends each request to the next one.
 */
export async function startProxy(
  node: string | readonly string[],
  answers: (request: IncomingMessage, response: ServerResponse) => boolean | Promise<boolean> = () => false,
) {
  const sockets = new Set<Socket>();
  const nodes = [node].flat();
  let turn = 0;
  let cut = false;
  let buffering: Buffering;
  const pass = async (incoming: IncomingMessage, answer: ServerResponse): Promise<void> => {
    if (await answers(incoming, answer)) return;
    const { hostname, port } = new URL(nodes[turn++ % nodes.length]!);
    const outgoing = request(
      { hostname, port, path: incoming.url, method: incoming.method, headers: incoming.headers },
      response => {
        answer.writeHead(response.statusCode!, response.headers);
        if (buffering === 'body') answer.flushHeaders();
        const fail = () => answer.destroy();
        if (buffering) buffer(response).then(body => answer.end(body), fail);
        else response.on('error', fail).pipe(answer);
      },
    );
    outgoing.on('error', () => answer.destroy());
    answer.on('close', () => outgoing.destroy());
    incoming.pipe(outgoing);
  };
  const server = createServer((incoming, answer) => void pass(incoming, answer));
  // The server shares its event loop with the client. If that is late, it would close a connection that is being reused.
  server.keepAliveTimeout = 0;
  server.on('connection', socket => {
    if (cut) socket.destroy();
    sockets.add(socket.on('close', () => sockets.delete(socket)));
  });
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    setConnected(connected: boolean) {
      cut = !connected;
      if (cut) sockets.forEach(socket => socket.destroy());
    },
    /** Applies to later responses. */
    setBuffering(held: Buffering) {
      buffering = held;
    },
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
