/** The requests of a device. They cost a fraction of the CPU time that the `fetch` of Node.js takes. */
import { Agent, type IncomingMessage, request as httpRequest } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { timeOf } from 'engine/protocol/records';
import type { App } from './app';

export interface Request {
  readonly app: App;
  readonly url: string;
  readonly init: RequestInit;
  /** Such as `GET /events`. */
  readonly line: string;
}

/** Stands between a device and the nodes. It may pass a request on, and answer as it likes. */
export type Filter = (request: Request, pass: () => Promise<Response>) => Promise<Response>;

/** A request that may store a record. */
export const WRITE = /^(PUT|DELETE|POST) (?!\/compare|\/records\/missing|\/identities|.*\/typing)/;
export const MESSAGE = /^POST .*\/messages$/;

const READ_RECEIPT = /^POST \/\w+\/(\w+)\/messages\/read$/;

export const jsonIn = ({ body }: RequestInit) => JSON.parse(Buffer.from(body as string).toString());

export const loseResponse: Filter = async (_, pass) => {
  await (await pass()).body?.cancel();
  throw new TypeError('fetch failed');
};

export const killBeforeResponse: Filter = ({ app }, pass) => pass().finally(() => app.device.kill());

export const badGateway: Filter = async () => new Response('Bad Gateway', { status: 502 });

export const rateLimited: Filter = async () =>
  Response.json(
    { code: 'rate_limited', detail: 'too many requests' },
    { status: 429, headers: { 'Retry-After': '2' } },
  );

/** Holds the body of an event stream back until the node ends it. */
export const bufferBody: Filter = async ({ url }, pass) => {
  const answer = await pass();
  if (!answer.ok) return answer;
  const held: Uint8Array[] = [];
  const filter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, output) {
      // The node ends a poll in real time, so a skip of the clock must not time it out.
      if (chunk.length === 0 && url.includes('poll=')) output.enqueue(chunk);
      held.push(chunk);
      if (Buffer.from(chunk).includes('event: end\n')) output.enqueue(Buffer.concat(held));
    },
  });
  return new Response(answer.body!.pipeThrough(filter), answer);
};

const agent = new Agent({ keepAlive: true, timeout: 10_000 });

export async function send(request: Request): Promise<Response> {
  const { app, url, init, line } = request;
  const { world, name, person } = app.device;
  const node = world.servers.at(url);
  const trace = (result: string) => world.trace(`${name} at ${node.name}: ${line}${new URL(url).search} ${result}`);
  const end = world.clock.begin();
  const sent = world.clock.now();
  const kills = world.servers.killsOf(node);
  const mayBeStored = world.keys.observe(request);
  world.traffic.checkRequest(request);
  try {
    const answer = await exchange(url, init);
    if (world.servers.killsOf(node) !== kills) throw (answer.destroy(), new Error('the node was killed'));
    const head = { status: answer.statusCode!, headers: answer.headers as Record<string, string> };
    if (line === 'GET /events' && head.status === 200)
      return (trace('200'), new Response(streamOf(answer, request), head));
    const body = await buffer(answer);
    const isWrite = WRITE.test(line);
    trace(
      `${head.status} ${isWrite || head.status >= 400 || line.includes('/records') ? body.subarray(0, 400).toString() : ''}`,
    );
    if (head.status < 300) {
      mayBeStored();
      world.corpus.observe(request, body);
    }
    if (isWrite && head.status < 300) world.servers.lastWrite = world.clock.now();
    if (MESSAGE.test(line) && head.status < 300) {
      const { hlc, status } = JSON.parse(body.toString());
      const time =
        status === 'known'
          ? timeOf(hlc)
          : Math.max(sent, Math.min(timeOf(hlc) - world.servers.clockErrorOf(node), world.clock.now()));
      world.record.stamped(person, timeOf(hlc), { node, time, hadConditions: 'if' in jsonIn(init) });
    }
    const [, readChat] = READ_RECEIPT.exec(line) ?? [];
    if (readChat && head.status < 300) {
      const position = timeOf(jsonIn(init).position);
      world.record.readReceipts.push({ ...world.moment, device: app.device, chat: readChat, position });
    }
    return new Response(body.length > 0 ? (body as BodyInit) : null, head);
  } catch (cause) {
    trace(String(cause));
    mayBeStored();
    throw new TypeError('fetch failed', { cause });
  } finally {
    end();
  }
}

function exchange(url: string, { method, headers, body, signal }: RequestInit): Promise<IncomingMessage> {
  signal?.throwIfAborted();
  return new Promise((resolve, reject) => {
    const request = httpRequest(url, { method, headers: headers as Record<string, string>, agent }, resolve);
    const abort = () => request.destroy(new Error('aborted'));
    signal?.addEventListener('abort', abort);
    request.on('error', reject).on('close', () => signal?.removeEventListener('abort', abort));
    request.end(body ?? undefined);
  });
}

/** An empty chunk after each skip of the clock stands for the comments that the node would have sent meanwhile. */
function streamOf(answer: IncomingMessage, request: Request): ReadableStream<Uint8Array> {
  const { app, url } = request;
  const { clock, servers, traffic } = app.device.world;
  const stream = { node: servers.at(url).name, cut: () => void answer.destroy() };
  let isCancelled = false;
  return new ReadableStream({
    start(controller) {
      const pass = (chunk = new Uint8Array()) => {
        if (answer.destroyed) return;
        clock.begin()();
        controller.enqueue(chunk);
      };
      clock.onSkip.add(pass);
      app.streams.add(stream);
      answer
        .on('data', traffic.watchStream(request))
        .on('data', pass)
        .on('error', () => undefined);
      answer.on('close', () => {
        clock.onSkip.delete(pass);
        app.streams.delete(stream);
        if (app.isDead) return;
        // An error would discard the unread events of a poll that has ended regularly.
        if (answer.readableEnded && !isCancelled) controller.close();
        else controller.error(new TypeError('terminated'));
      });
      if (app.isDead || !app.device.isOnline || !servers.isReachable(servers.at(url))) stream.cut();
    },
    cancel() {
      isCancelled = true;
      stream.cut();
    },
  });
}
