/** Keeps the pending invite link in the browser's URL. */
import { effect, untracked } from '@preact/signals';
import { hex, utf8 } from '../engine/base/bytes';
import { hash } from '../engine/protocol/records';
import type { Parley } from '../model';
import { isHomeScreenApp } from './shared/install';
import { offers } from './shared/offers';
import { codeBeforeAccount, openedLink } from './shared/opened-link';
import { keepInAddress } from './shared/route';

/**
 * Keeps an invite link in the URL until it is used or dismissed, so that it survives a reload, "Open in browser" and
 * installation.
 */
export function followLink(parley: Parley): void {
  if (!offers('invitations')) return;
  if (isHomeScreenApp()) ignoreIfUsed(parley);
  effect(() => {
    const hasNoAccount = parley.phase.value === 'welcome';
    const code = hasNoAccount ? openedLink(parley)?.code : parley.joining.pending.value;
    if (hasNoAccount) codeBeforeAccount.value = code;
    untracked(() => keepInAddress(code));
  });
}

/**
 * An iPhone always launches an app at the URL from which it was installed, so a used link must be ignored. The marker
 * is kept outside the database, since it must outlive a logout.
 */
function ignoreIfUsed({ joining }: Parley): void {
  const code = joining.pending.peek();
  if (!code) return;
  const mark = `parley-used-${hex(hash('parley/used-link/1', utf8(code)))}`;
  if (localStorage.getItem(mark)) return joining.dismiss();
  effect(() => {
    if (joining.pending.value !== code) localStorage.setItem(mark, '1');
  });
}
