/** The link that the page was opened with. */
import { type Signal, signal } from '@preact/signals';

/** The code of a link in a text. A damaged code is one too: the user is told about it later. */
export const codeIn = (text: string): string | undefined => text.match(/#join=([\w-]{1,100})/)?.[1];

export class PendingLink {
  readonly code: Signal<string | undefined> = signal(undefined);

  constructor() {
    if (!globalThis.document) return;
    this.code.value = codeIn(location.href);
    // Back may lead to an entry of the history that still has a used link. Only a newly opened entry has no state.
    let isNew = true;
    addEventListener('popstate', ({ state }) => (isNew = state === null));
    // The router may have changed the address already, when the browser reported the new entry of its history.
    addEventListener('hashchange', ({ newURL }) => {
      if (isNew) this.code.value = codeIn(newURL) ?? this.code.peek();
    });
  }
}
