/** Starts a page that an application hosts, and ends it together with the application's session. */
import { computed } from '@preact/signals';
import hostedTexts from 'texts:english-hosted';
import { pageBase } from '../base-url';
import { keepChatLink } from '../chat-link';
import { type Environment, sleep, within } from '../engine/base/environment';
import { fetchAccount, type HostedAccount, openHosted } from '../engine/hosted';
import type { Parley } from '../model';
import type { FailureText } from './screens/welcome/failed';
import { offersRoute, restrictOffers } from './shared/offers';
import { replace, route } from './shared/route';
import { preferHostedTexts } from './shared/texts';
import { discardDraftFiles } from './widgets/files/draft-files';
import { isLoginRequired, logIn } from './widgets/status/login-strip';

const RETRY_MS = 5_000;
/** How long the first screen waits for the application's style sheet. */
const STYLE_SHEET_TIMEOUT_MS = 3_000;

/** Takes the chats off the screen at once, since the navigation may be slow or fail. */
function leave(navigate: () => void): void {
  document.body.replaceChildren();
  // Otherwise the browser would ask whether to leave.
  discardDraftFiles();
  navigate();
}

const reload = (): void => location.reload();

/** Returns undefined if the page cannot start, or has left for the login. */
export async function startHosted(
  env: Environment,
  showFailure: (text: FailureText) => void,
): Promise<Parley | undefined> {
  preferHostedTexts(hostedTexts);
  // Browsers send the Fetch Metadata that `/account` requires only in a secure context.
  if (!isSecureContext) return void showFailure('failed.insecure');
  // A page in the back/forward cache may hold the chats of a user who has logged out since.
  addEventListener('pageshow', ({ persisted }) => persisted && leave(reload));
  let account = await fetchAccount(env, pageBase());
  while (account === 'outage') {
    showFailure('problem.offline');
    await sleep(env, RETRY_MS);
    account = await fetchAccount(env, pageBase());
  }
  if (account === 'logged_out') {
    keepChatLink();
    return void leave(logIn);
  }
  restrictOffers(account.application);
  // This runs before any render, and so also covers a route that the browser's history restores.
  route.subscribe(to => void (offersRoute(to) || replace({ at: 'list' })));
  const styled = account.style_sheet && within(env, STYLE_SHEET_TIMEOUT_MS, loadStyleSheet(account.style_sheet));
  const parley = await openHosted(env, pageBase(), account);
  followSession(env, parley, account);
  await styled;
  return parley;
}

/** Loads the application's style sheet, and tells hosted.css which of the variables it sets. */
async function loadStyleSheet(href: string): Promise<void> {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
  await new Promise(resolve => {
    link.onload = link.onerror = resolve;
    document.head.append(link);
  });
  const root = document.documentElement;
  for (const name of ['accent', 'logo'])
    root.toggleAttribute(`data-${name}`, getComputedStyle(root).getPropertyValue(`--parley-${name}`) !== '');
}

/** Asks for the account again whenever the session may have changed. The outbox stays for the same user. */
function followSession(env: Environment, parley: Parley, { key }: HostedAccount): void {
  const check = async (): Promise<void> => {
    const current = await fetchAccount(env, pageBase());
    if (current === 'logged_out') leave(logIn);
    else if (current !== 'outage' && current.key !== key) leave(reload);
  };
  const isRefused = computed(() => isLoginRequired(parley));
  isRefused.subscribe(refused => void (refused && check()));
  addEventListener('focus', () => void check());
  document.addEventListener('visibilitychange', () => void (document.hidden || check()));
  env.every(RETRY_MS, () => void ((isRefused.peek() || parley.connection.peek().state !== 'live') && check()));
  // Another user's tab has deleted the database, or has claimed it first.
  parley.phase.subscribe(phase => void ((phase === 'removed' || phase === 'locked') && leave(reload)));
}
