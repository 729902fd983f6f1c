/** The link that the page was opened with. Its code is a secret, so it leaves the address bar and the history at once. */
import { type Signal, signal } from '@preact/signals';

/** The code of a link in a text. A damaged code is one too: the user is told about it later. */
export const codeIn = (text: string): string | undefined => text.match(/#join=([\w-]{1,100})/)?.[1];

export class PendingLink {
  readonly code: Signal<string | undefined> = signal(undefined);

  /** @param key under which the tab's session storage keeps the code for a reload */
  constructor(private readonly key: string) {
    if (!globalThis.document) return;
    try {
      this.code.value = sessionStorage.getItem(key) ?? undefined;
    } catch {
      // See `set`.
    }
    this.take(location.href);
    // The router may have changed the address already, when the browser reported the new entry of its history.
    addEventListener('hashchange', ({ newURL }) => this.take(newURL));
  }

  private take(url: string): void {
    const code = codeIn(url);
    if (!code) return;
    history.replaceState(history.state, '', location.pathname);
    this.set(code);
  }

  set(code: string | undefined): void {
    this.code.value = code;
    try {
      if (code) sessionStorage.setItem(this.key, code);
      else sessionStorage.removeItem(this.key);
    } catch {
      // Without this storage, the user has to open the link again after a reload.
    }
  }
}
