import { computed, effect } from '@preact/signals';
import { type ComponentChildren, type JSX, render } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import type { Parley } from '../model';
import { keepChatLink } from '../chat-link';
import { reportedIn } from '../report-link';
import { followLink } from './address';
import { FlagShapes } from './components/flag';
import { lazy } from './components/lazy';
import { PresentedLayers } from './components/modal';
import { Toaster } from './components/toast';
import { loadFirstScreen, MainLayout } from './first-screen';
import { fetchShare } from './screens/chat/composer/shared-content';
import { Failed, type FailureText } from './screens/welcome/failed';
import { WelcomeFrame } from './screens/welcome/frame';
import { LoggedOut } from './screens/welcome/logged-out';
import { Welcome } from './screens/welcome/welcome';
import { followAppName } from './shared/app-name';
import { ParleyContext } from './shared/context';
import { pageEnvironment } from './shared/environment';
import { offersLink } from './shared/offers';
import { replace, route } from './shared/route';
import { isSingleChat } from './shared/single-chat';
import { followTextSize } from './shared/text-size';
import { preferred, setLanguage } from './shared/texts';
import { followKeyboard } from './shared/viewport';
import { followTheme } from './theme';
import { discardDraftFiles } from './widgets/files/draft-files';

const Arrive = lazy(async () => (await import('./screens/welcome/arrive')).Arrive);
const Unlock = lazy(async () => (await import('./screens/welcome/unlock')).Unlock);
const Unreadable = lazy(async () => (await import('./screens/welcome/unreadable')).Unreadable);

const arriving = computed(() => (route.value.at === 'arriving' ? route.value.link : undefined));

function App({ parley }: { parley: Parley }): JSX.Element | null {
  const link = arriving.value;
  // An account move is accepted even after sign-in, since the user may still need the history.
  if (link && ['welcome', 'ready'].includes(parley.phase.value))
    return (
      <WelcomeFrame>
        <Arrive key={link} link={link} />
      </WelcomeFrame>
    );
  switch (parley.phase.value) {
    case 'loading':
      return null;
    case 'welcome':
      return (
        <WelcomeFrame>
          <Welcome />
        </WelcomeFrame>
      );
    case 'locked':
      return (
        <WelcomeFrame>
          <Unlock />
        </WelcomeFrame>
      );
    case 'unreadable':
      return (
        <WelcomeFrame>
          <Unreadable />
        </WelcomeFrame>
      );
    case 'removed':
      return (
        <WelcomeFrame>
          <LoggedOut />
        </WelcomeFrame>
      );
    case 'failed':
      return <Failed />;
    case 'ready':
      return <MainLayout />;
  }
}

/**
 * Routes by the URL fragment: a chat, the operator's page, a reported message, an invitation, a device code or a share.
 * It only navigates, and changes no data. The engine takes the code of a link for joining.
 */
function openLink(parley: Parley): void {
  if (!location.hash || isSingleChat) return;
  if (keepChatLink() || !offersLink(location.hash)) return replace({ at: 'list' });
  const by = parley.people.readInvitation(location.hash);
  const purge = reportedIn(location.hash);
  const share = /^#share=([0-9a-f-]{36})$/.exec(location.hash)?.[1];
  if (share) fetchShare(share);
  if (location.hash === '#operator') replace({ at: 'operator' });
  else if (location.hash === '#server') replace({ at: 'operator', page: 'server' });
  else if (purge) replace({ at: 'operator', purge });
  else if (location.hash.startsWith('#device=') && !parley.me.value) replace({ at: 'joining', link: location.href });
  else if (location.hash.startsWith('#move=')) replace({ at: 'arriving', link: location.href });
  else if (by && by !== parley.me.value?.address) replace({ at: 'invited', by });
  else replace({ at: 'list' });
}

function ErrorBoundary({ children }: { children: ComponentChildren }): JSX.Element {
  const [error] = useErrorBoundary(thrown => pageEnvironment.report(thrown));
  return error ? (
    <>
      <Failed />
      <Toaster />
    </>
  ) : (
    <>{children}</>
  );
}

/** Renders the error screen for a failed startup. */
export function showFailure(root: HTMLElement, text: FailureText): void {
  void setLanguage(preferred(navigator.languages));
  followTextSize();
  render(
    <>
      <Failed text={text} />
      <Toaster />
      <FlagShapes />
    </>,
    root,
  );
}

/**
 * Renders the app for an engine, in the user's language and theme.
 * @param preparations what `prepareFirstScreen` has begun
 */
export async function show(parley: Parley, root: HTMLElement, preparations?: Promise<unknown>): Promise<void> {
  let translated: Promise<void> | undefined;
  effect(() => {
    const { language } = parley.settings.value;
    translated = setLanguage(preferred([language, ...navigator.languages]));
  });
  followTextSize();
  parley.phase.subscribe(phase => void (phase === 'ready' || discardDraftFiles()));
  followTheme(parley);
  followKeyboard();
  followLink(parley);
  openLink(parley);
  followAppName(parley);
  addEventListener('hashchange', () => openLink(parley));
  await loadFirstScreen(parley, Promise.all([preparations, translated]));
  render(
    <ParleyContext.Provider value={parley}>
      <ErrorBoundary>
        <App parley={parley} />
        <Toaster />
        <PresentedLayers />
      </ErrorBoundary>
      <FlagShapes />
    </ParleyContext.Provider>,
    root,
  );
}
