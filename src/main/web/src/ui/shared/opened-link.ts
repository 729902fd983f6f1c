/**
 * The invite link that the user is looking at: the one that opened the web client, or one that was pasted or tapped.
 */
import { signal } from '@preact/signals';
import { pageBase } from '../../base-url';
import type { Parley } from '../../model';
import { parseUrl } from '../../parse-url';
import { offers } from './offers';

export interface OpenedLink {
  readonly code: string;
  readonly url: URL;
}

const chosen = signal<OpenedLink | undefined>(undefined);

/**
 * Set while a newcomer joins. The account opens before the join completes, and the link must not be shown again then.
 */
export const isCreatingAccount = signal(false);

/** Whether the chat list is still loading after a join or sign-in, so that no empty state is shown. Reactive. */
export const awaitsChats = (parley: Parley): boolean => isCreatingAccount.value || parley.isLoadingChats.value;

/** The link that was open when the user signed in. */
export const codeBeforeAccount = signal<string | undefined>(undefined);

const linkHere = (code: string): OpenedLink => ({ code, url: new URL(`#join=${code}`, pageBase()) });

export function openedLink({ joining }: Parley): OpenedLink | undefined {
  if (!offers('invitations')) return undefined;
  const code = joining.pending.value;
  return chosen.value ?? (code === undefined ? undefined : linkHere(code));
}

/** Shows where the link in `text` leads. Returns false if there is no such link. */
export function openLinkIn({ joining }: Parley, text: string): boolean {
  const code = joining.readCode(text);
  if (code === undefined || !offers('invitations')) return false;
  const written = /https?:\/\/\S+/i.exec(text)?.[0] ?? '';
  const url = parseUrl(written);
  chosen.value = url ? { code, url } : linkHere(code);
  return true;
}

export function closeLink({ joining }: Parley): void {
  chosen.value = codeBeforeAccount.value = undefined;
  joining.dismiss();
}

/** Whether the link names another server. It works here too if both are in the same network. */
export const isElsewhere = ({ url }: OpenedLink): boolean => new URL('.', url).href !== pageBase().href;
