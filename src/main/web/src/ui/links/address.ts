/** The invite link in the page's address. */
import { effect, untracked } from '@preact/signals';
import { hex, utf8 } from '../../engine/base/bytes';
import { hash } from '../../engine/protocol/records';
import type { Parley } from '../../model';
import { isHomeScreenApp } from '../notifications/install';
import { keepInAddress } from '../shared/route';
import { codeBeforeAccount, openedLink } from './opened-link';

/**
 * Keeps a link in the address until it is used or dismissed. So it survives a reload, "Open in browser" of another
 * app, and installing.
 */
export function followLink(parley: Parley): void {
  if (isHomeScreenApp()) ignoreIfUsed(parley);
  effect(() => {
    const hasNoAccount = parley.phase.value === 'welcome';
    const code = hasNoAccount ? openedLink(parley)?.code : parley.joining.pending.value;
    if (hasNoAccount) codeBeforeAccount.value = code;
    untracked(() => keepInAddress(code));
  });
}

/**
 * An iPhone starts an app at the address from which it was installed, each time. The mark for a used link is not in the
 * database, since it must outlive a logout.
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
