/**
 * Receives what another app shares with Parley. The browser posts it as a form, and the service worker passes it to the
 * tab that it then opens. Meanwhile it stays in the worker's memory, and is never cached.
 */
import { MAX_FILES } from './file-format';

export interface Shared {
  readonly text: string;
  readonly files: readonly File[];
}

/** The size limit of a share, since the browser reads the whole form into memory. */
const MAX_BYTES = 256 * 1024 * 1024;
/** The limit on shared text. It is above the message limit, so that the composer can report the excess. */
const MAX_TEXT = 50_000;
/** How long a share is kept while the client starts. */
const KEPT_MS = 60_000;

export const isShare = ({ method, url }: Request, base: URL): boolean =>
  method === 'POST' && url === `${base.href}share`;

/**
 * Detects cross-site form posts. A site that hides its origin looks like the operating system, so shared content is
 * also never decoded or put into a chat before the user has seen it and chosen one.
 */
const isFromPage = ({ destination, referrer, headers }: Request, { origin }: URL): boolean =>
  destination !== 'document' ||
  [referrer, headers.get('Origin') ?? ''].some(from => /^https?:/.test(from) && new URL(from).origin !== origin);

async function read({ body, headers }: Request): Promise<Shared> {
  let size = 0;
  const bounded = new TransformStream<Uint8Array>({
    transform: (chunk, out) => ((size += chunk.length) > MAX_BYTES ? out.error() : out.enqueue(chunk)),
  });
  const form = await new Response(body!.pipeThrough(bounded), { headers }).formData();
  // Keep one file more than the limit, so that the composer explains why the others are missing.
  const files = form
    .getAll('files')
    .filter(file => file instanceof File)
    .filter(({ name, size }) => name || size)
    .slice(0, MAX_FILES + 1);
  const [title = '', text = '', url = ''] = ['title', 'text', 'url'].map(name => {
    const value = form.get(name);
    return typeof value === 'string' ? value.slice(0, MAX_TEXT).replaceAll('\r\n', '\n').trim() : '';
  });
  // Apps repeat the title and the address in the text, and use a file's name as the title.
  const parts = [files.length === 0 && !text.includes(title) && title, text, !text.includes(url) && url];
  return { text: parts.filter(Boolean).join('\n'), files };
}

/** Holds the latest share until the web client fetches it. */
export class ShareInbox {
  private held: { readonly id: string; readonly shared: Shared; readonly drop: () => void } | undefined;

  constructor(private readonly base: URL) {}

  /**
   * Stores a share, and redirects to the client with a random id that only that tab learns. `keepAlive` keeps the
   * worker running.
   */
  async receive(request: Request, keepAlive: (until: Promise<void>) => void): Promise<Response> {
    if (isFromPage(request, this.base)) return Response.redirect(this.base, 303);
    const id = crypto.randomUUID();
    const shared = await read(request).catch(() => undefined);
    if (shared) keepAlive(this.hold(id, shared));
    return Response.redirect(`${this.base.href}#share=${id}`, 303);
  }

  /** Removes and returns the share with this id. */
  take(id: unknown): Shared | undefined {
    const { held } = this;
    if (!held || held.id !== id) return undefined;
    held.drop();
    return held.shared;
  }

  private hold(id: string, shared: Shared): Promise<void> {
    this.held?.drop();
    return new Promise(resolve => {
      const drop = (): void => {
        clearTimeout(timer);
        this.held = undefined;
        resolve();
      };
      const timer = setTimeout(drop, KEPT_MS);
      this.held = { id, shared, drop };
    });
  }
}
