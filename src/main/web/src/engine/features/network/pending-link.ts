import { type Signal, signal } from '@preact/signals';

const CODE = /#join=([\w-]{0,100}(?:&(?:club|group)=[\w-]{0,100}|&ask=[\w%+*.-]{0,800}){0,2})/;

/**
 * Extracts the code of an invite link from a text, with its parameters. A malformed code is returned too, and reported
 * later.
 */
export const codeIn = (text: string): string | undefined => text.match(CODE)?.[1] || undefined;

export class PendingLink {
  readonly code: Signal<string | undefined> = signal(undefined);

  constructor() {
    if (!globalThis.document) return;
    this.code.value = codeIn(location.href);
    // The Back button may lead to a history entry with a used link. Only a newly opened entry has no state.
    let isNew = true;
    addEventListener('popstate', ({ state }) => (isNew = state === null));
    // Use the event's URL, since the router may have changed the location already.
    addEventListener('hashchange', ({ newURL }) => {
      if (isNew) this.code.value = codeIn(newURL) ?? this.code.peek();
    });
  }
}
