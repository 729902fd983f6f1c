// A proxy with HTTP/2 that logs each request. It behaves like a mobile network, with long round trips and little
// bandwidth. Or it counts round trips: then it holds all requests, and lets them pass together when it is told to.
import { execFileSync } from 'node:child_process';
import { createHash, createPublicKey } from 'node:crypto';
import { once } from 'node:events';
import { request } from 'node:http';
import { createSecureServer } from 'node:http2';

const ROUND_TRIP_MS = 150;
const [DOWN_BYTES_PER_MS, UP_BYTES_PER_MS] = [10_000 / 8, 3_000 / 8];
/** About the size of compressed headers. */
const HEADER_BYTES = 200;
const HOP_HEADERS = /^(:|connection$|keep-alive$|transfer-encoding$|te$)/;

const endToEnd = headers => Object.fromEntries(Object.entries(headers).filter(([name]) => !HOP_HEADERS.test(name)));

/** Returns a function that runs a delivery when its bytes have crossed one direction of the link, in order. */
function direction(bytesPerMs) {
  let freeAt = 0;
  let last = Promise.resolve();
  return (bytes, deliver) => {
    freeAt = Math.max(freeAt, Date.now()) + bytes / bytesPerMs;
    const arrived = new Promise(resolve => setTimeout(resolve, freeAt + ROUND_TRIP_MS / 2 - Date.now()));
    last = last.then(() => arrived).then(deliver);
  };
}

const withoutDelay = () => (_, deliver) => deliver();

const bytesOf = chunks => chunks.reduce((sum, { bytes }) => sum + bytes, 0);

function selfSigned() {
  const args = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -keyout -';
  const pem = execFileSync('openssl', args.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] });
  return { key: pem, cert: pem };
}

const CERTIFICATE = selfSigned();

/** Chromium caches nothing from a server whose certificate error it merely ignores, so it must trust this key. */
export const KEY_HASH = createHash('sha256')
  .update(createPublicKey(CERTIFICATE.key).export({ type: 'spki', format: 'der' }))
  .digest('base64');

export class MobileLink {
  url = '';
  /** Each has `line`, `began`, `ended` (for a stream: its headers) and `chunks` with `time`, `bytes` and `isUp`. */
  #requests = [];
  #server = createSecureServer(CERTIFICATE, (incoming, answer) => this.#take(incoming, answer));
  #up = direction(UP_BYTES_PER_MS);
  #down = direction(DOWN_BYTES_PER_MS);
  #node;
  #held = [];
  /** When the held requests were let pass. */
  #trips = [];
  countsTrips = false;

  static async to(node, countsTrips) {
    const link = new MobileLink();
    link.#node = node;
    link.countsTrips = countsTrips;
    if (countsTrips) [link.#up, link.#down] = [withoutDelay(), withoutDelay()];
    await once(link.#server.listen(0, '127.0.0.1').unref(), 'listening');
    link.url = `https://localhost:${link.#server.address().port}/`;
    return link;
  }

  get isBusy() {
    return this.#requests.some(({ ended }) => ended === undefined);
  }

  /** Whether the node has still to answer a request that was let pass. */
  get awaitsNode() {
    return this.#requests.some(({ began, ended }) => began !== undefined && ended === undefined);
  }

  makeRoundTrip() {
    if (this.#held.length > 0) this.#trips.push(Date.now());
    for (const pass of this.#held.splice(0)) pass();
  }

  /** What was asked for and answered in a period. */
  costBetween(from, to) {
    const requests = this.#requests.filter(({ began, ended }) => began >= from && ended <= to);
    const tripsUntil = end => this.#trips.filter(time => time >= from && time <= end).length;
    const chunks = this.#requests.flatMap(({ chunks }) => chunks).filter(({ time }) => time >= from && time <= to);
    return {
      trips: tripsUntil(to),
      requests: requests.length,
      bytes: bytesOf(chunks.filter(({ isUp }) => !isUp)),
      bytesUp: bytesOf(chunks.filter(({ isUp }) => isUp)),
      log: requests.map(one => `${tripsUntil(one.began)}: ${one.line} (${bytesOf(one.chunks)} bytes)`),
    };
  }

  #take(incoming, answer) {
    const entry = { line: `${incoming.method} ${incoming.url}`, chunks: [] };
    this.#requests.push(entry);
    answer.on('close', () => (entry.ended ??= Date.now()));
    if (this.countsTrips) this.#held.push(() => this.#pass(incoming, answer, entry));
    else this.#pass(incoming, answer, entry);
  }

  #pass(incoming, answer, entry) {
    entry.began = Date.now();
    const end = () => (entry.ended ??= Date.now());
    const send = (way, bytes, deliver) =>
      way(bytes, () => {
        entry.chunks.push({ time: Date.now(), bytes, isUp: way === this.#up });
        if (!answer.stream.destroyed) deliver();
      });
    let outgoing;
    const relay = response => {
      send(this.#down, HEADER_BYTES, () => {
        answer.writeHead(response.statusCode, endToEnd(response.headers));
        if (response.headers['content-type']?.startsWith('text/event-stream')) end();
      });
      response.on('data', chunk => send(this.#down, chunk.length, () => answer.write(chunk)));
      response.on('end', () => send(this.#down, 0, () => end() && answer.end()));
      response.on('error', () => answer.destroy());
    };
    send(this.#up, HEADER_BYTES, () => {
      const options = { method: incoming.method, headers: endToEnd(incoming.headers) };
      outgoing = request(this.#node + incoming.url, options, relay).on('error', () => answer.destroy());
    });
    incoming.on('data', chunk => send(this.#up, chunk.length, () => outgoing.write(chunk)));
    incoming.on('end', () => send(this.#up, 0, () => outgoing.end()));
    answer.on('close', () => outgoing?.destroy());
  }
}
