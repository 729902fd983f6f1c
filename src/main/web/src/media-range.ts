/**
 * Streams encrypted files to media elements. The service worker forwards each HTTP range request to the requesting tab,
 * which decrypts the bytes. The worker is stateless, so the browser may stop it.
 */

/** Creates a virtual media URL under the node's base URL, which only the service worker serves. */
export const newMediaUrl = ({ href }: URL): string => `${href}media/${crypto.randomUUID()}`;

/** Whether a URL is a media URL of this node. Other applications of the same origin may have a path `media/` too. */
export const isMediaUrl = (url: string, { href }: URL): boolean =>
  url.startsWith(href) && /^media\/[0-9a-f-]{36}$/.test(url.slice(href.length));

/** A message from the service worker to a tab, sent with a reply port. `to` is exclusive, and may be infinite. */
export interface RangeRequest {
  readonly media: string;
  readonly from: number;
  readonly to: number;
}

/** The bytes from `from` on, possibly fewer than requested; null if the tab has none. */
export type RangeResponse = {
  readonly type: string;
  readonly size: number;
  readonly bytes: Uint8Array<ArrayBuffer>;
} | null;

interface Page {
  postMessage(question: RangeRequest, ports: MessagePort[]): void;
}

/** The timeout of a range request, since a closed or frozen tab never responds. */
const TIMEOUT_MS = 120_000;

const refuse = (status: number): Response => new Response(null, { status });

/**
 * Serves a media URL, but only to audio and video elements. In a tab, a frame or a script, an attachment would run with
 * the client's origin (XSS).
 */
export async function answerRange(request: Request, page: Page | undefined): Promise<Response> {
  const isPlayer = request.destination === 'audio' || request.destination === 'video';
  if (!page || !isPlayer || request.mode === 'navigate' || request.method !== 'GET') return refuse(404);
  const range = /^bytes=(\d{1,15})-(\d{0,15})$/.exec(request.headers.get('range') ?? '');
  // WebKit on Linux requests the whole file. The player then falls back to a blob.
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
