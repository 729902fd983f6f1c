import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ChatPane } from './chat/chat';
import { useParley } from './shared/context';
import { Logo } from './components/flag';
import { lazy } from './shared/lazy';
import { List } from './list/list';
import { route } from './shared/route';
import { listenToKeys } from './shortcuts';
import { t } from './shared/texts';

const NewChat = lazy(async () => (await import('./new-chat/new-chat')).NewChat);
const CreateGroup = lazy(async () => (await import('./new-chat/create-group')).CreateGroup);
const Invited = lazy(async () => (await import('./new-chat/new-chat')).Invited);
const Details = lazy(async () => (await import('./details/details')).Details);
const Settings = lazy(async () => (await import('./settings/settings')).Settings);
const Operator = lazy(async () => (await import('./operator')).Operator);
const ShortcutHelp = lazy(async () => (await import('./shortcut-help')).ShortcutHelp);

/** List and conversation side by side, or one of them where there is no room for two. */
export function MainLayout(): JSX.Element {
  const parley = useParley();
  const [help, setHelp] = useState(false);
  const open = 'chat' in route.value ? route.value.chat : undefined;
  useEffect(() => listenToKeys(parley, () => setHelp(true)), []);
  useEffect(() => {
    if (open) void parley.open(open);
    else parley.close();
  }, [open]);
  const unread = parley.conversations.value.filter(chat => chat.unread > 0 && !chat.muted).length;
  useEffect(() => {
    document.title = unread > 0 ? `(${unread}) Parley` : 'Parley';
  }, [unread]);
  return (
    <>
      {route.value.at === 'operator' ? (
        <Operator />
      ) : (
        <main class={`layout at-${route.value.at}`}>
          <List />
          <div class="pane">
            <Pane />
          </div>
        </main>
      )}
      {help && <ShortcutHelp onClose={() => setHelp(false)} />}
    </>
  );
}

function Pane(): JSX.Element | null {
  const parley = useParley();
  const opened = parley.opened.value;
  const at = route.value;
  switch (at.at) {
    case 'list':
    case 'joining':
      if (parley.conversations.value.length === 0) return <NewChat />;
      return (
        <div class="idle quiet">
          <Logo />
          <p>{t('idle')}</p>
        </div>
      );
    case 'chat':
      return opened?.id === at.chat ? <ChatPane chat={opened} /> : null;
    case 'details':
      return opened?.id === at.chat ? <Details chat={opened} /> : null;
    case 'begin':
      return <NewChat />;
    case 'create':
      return <CreateGroup kind={at.kind} />;
    case 'invited':
      return <Invited by={at.by} />;
    case 'settings':
      return <Settings />;
    case 'operator':
      return null;
  }
}
