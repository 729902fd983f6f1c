/**
 * How a player gets the bytes of an encrypted file. It requests ranges of a URL; the service worker passes each request
 * on to the page that has made it, and that page decrypts them. The worker keeps nothing, so the browser may stop it.
 */

/** A URL below the node's base URL. The node has nothing there. */
export const newMediaUrl = ({ href }: URL): string => `${href}media/${crypto.randomUUID()}`;

/** Other applications of the same origin may have a path `media/` too. */
export const isMediaUrl = (url: string, { href }: URL): boolean =>
  url.startsWith(href) && /^media\/[0-9a-f-]{36}$/.test(url.slice(href.length));

/** From the worker to the page, with a port for the answer. `to` is exclusive, and may be infinite. */
export interface RangeRequest {
  readonly media: string;
  readonly from: number;
  readonly to: number;
}

/** The bytes from `from` on, possibly fewer than were asked for; null if the page has none. */
export type RangeResponse = {
  readonly type: string;
  readonly size: number;
  readonly bytes: Uint8Array<ArrayBuffer>;
} | null;

interface Page {
  postMessage(question: RangeRequest, ports: MessagePort[]): void;
}

/** A page that was closed or frozen never answers. */
const TIMEOUT_MS = 120_000;

const refuse = (status: number): Response => new Response(null, { status });

/**
 * Answers a request for a media URL. Only an audio or video element gets bytes: in a tab, a frame or a script, a file
 * would have the rights of the page.
 */
export async function answerRange(request: Request, page: Page | undefined): Promise<Response> {
  const isPlayer = request.destination === 'audio' || request.destination === 'video';
  if (!page || !isPlayer || request.mode === 'navigate' || request.method !== 'GET') return refuse(404);
  const range = /^bytes=(\d{1,15})-(\d{0,15})$/.exec(request.headers.get('range') ?? '');
  // WebKit on Linux asks for the whole file. The page then gives it a blob.
  if (!range) return refuse(416);
  const from = Number(range[1]);
  const answer = await ask(page, { media: request.url, from, to: range[2] ? Number(range[2]) + 1 : Infinity });
  if (!answer || !/^(audio|video)\/[a-z0-9]+$/.test(answer.type)) return refuse(404);
  const { type, size, bytes } = answer;
  if (bytes.length === 0) return refuse(416);
  return new Response(bytes, {
    status: 206,
    headers: {
      'Content-Type': type,
      'Content-Length': `${bytes.length}`,
      'Content-Range': `bytes ${from}-${from + bytes.length - 1}/${size}`,
      'Accept-Ranges': 'bytes',
      'Cache-Control': 'no-store',
      'X-Content-Type-Options': 'nosniff',
    },
  });
}

function ask(page: Page, question: RangeRequest): Promise<RangeResponse> {
  const { port1, port2 } = new MessageChannel();
  return new Promise(resolve => {
    const end = (answer: RangeResponse): void => {
      clearTimeout(timer);
      port1.close();
      resolve(answer);
    };
    const timer = setTimeout(() => end(null), TIMEOUT_MS);
    port1.onmessage = ({ data }) => end(data);
    page.postMessage(question, [port2]);
  });
}
