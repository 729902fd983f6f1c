/** The Java clients of one world, which run beside the nodes. `SteeredDevices.java` is the other side. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { connectToSharedJvm } from '../nodes.mjs';
import type { JavaClient, ClientUpdate } from './java-client';

interface Answer {
  readonly result?: unknown;
  readonly refusal?: string;
  /** An exception that no fault explains. */
  readonly failure?: string;
}

const HOP_HEADERS = ['host', 'connection', 'keep-alive', 'transfer-encoding', 'content-length'];

const endToEnd = (headers: Iterable<[string, unknown]>) =>
  Object.fromEntries([...headers].filter(([name]) => !HOP_HEADERS.includes(name))) as Record<string, string>;

export class Jvm {
  /** Whether the clients that start from now on also run the bot gateway. */
  hasGateways = false;
  private readonly clients: JavaClient[] = [];
  private readonly waiting = new Map<number, (answer: Answer) => void>();
  private questions = 0;
  private aheadMs = 0;
  /** Undefined until the first client starts. */
  private socket: Socket | undefined;
  private listening: Promise<unknown> | undefined;
  private readonly proxy = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    this.forward(request, response).catch(() => response.destroy());
  });

  /** Returns the id of a new client. */
  register(client: JavaClient): number {
    this.socket ??= this.connect();
    return this.clients.push(client) - 1;
  }

  private connect(): Socket {
    const socket = connectToSharedJvm();
    socket.write(`devices\n${JSON.stringify({ aheadMs: this.aheadMs })}\n`);
    createInterface(socket).on('line', text => {
      const line: Answer & ClientUpdate & { question?: number; client?: number } = JSON.parse(
        text,
        (_, value) => value ?? undefined,
      );
      if (line.question === undefined) return this.clients[line.client!]!.take(line);
      this.waiting.get(line.question)!(line);
      this.waiting.delete(line.question);
    });
    return socket;
  }

  async ask(command: string, details: object = {}): Promise<Answer> {
    if (!this.socket) return {};
    const question = this.questions++;
    this.socket.write(`${JSON.stringify({ ...details, command, question })}\n`);
    const answer = await new Promise<Answer>(resolve => this.waiting.set(question, resolve));
    if (answer.failure)
      throw new Error(`the Java client fails at "${command}": ${answer.failure}`, { cause: answer.failure });
    return answer;
  }

  /** Moves the clocks of the clients, and ends the pauses that are over then. */
  setClock(aheadMs: number): Promise<unknown> {
    this.aheadMs = aheadMs;
    return this.ask('setClock', { aheadMs });
  }

  /** Whether a client has work in progress other than a pause. */
  async isBusy(): Promise<boolean> {
    return (await this.ask('isBusy')).result === true;
  }

  /** A client sends its request for `http://HOST/PATH` to this URL with `/HOST/PATH` appended. */
  async proxyFor(id: number): Promise<string> {
    await (this.listening ??= once(this.proxy.listen(0, '127.0.0.1'), 'listening'));
    return `http://127.0.0.1:${(this.proxy.address() as AddressInfo).port}/${id}`;
  }

  /** Sends a request on the way that those of a tab take, so the same faults apply. */
  private async forward(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [, id, target] = /^\/(\d+)\/(.*)/.exec(request.url!)!;
    const client = this.clients[Number(id)]!;
    const body = await buffer(request);
    const init = {
      method: request.method!,
      headers: endToEnd(Object.entries(request.headers)),
      body: body.length > 0 ? (body as BodyInit) : null,
    };
    const answer = await client.whileAlive(() => client.device.fetch(client, `http://${target}`, init));
    // Only a node's own Date header follows the skipped time.
    response.sendDate = false;
    response.writeHead(answer.status, endToEnd(answer.headers));
    if (!answer.headers.get('content-type')?.startsWith('text/event-stream'))
      return void response.end(Buffer.from(await answer.arrayBuffer()));
    response.flushHeaders();
    const events = answer.body!.getReader();
    const cancel = () => void events.cancel().catch(() => undefined);
    if (response.destroyed) cancel();
    response.on('close', cancel);
    for (let chunk; (chunk = (await events.read()).value);) response.write(chunk);
    response.end();
  }

  /** Resolves when no client uses its files any more. */
  async stop(): Promise<void> {
    const { socket } = this;
    this.socket = undefined;
    if (socket) await once(socket.end(), 'close');
    this.proxy.close().closeAllConnections();
  }
}
