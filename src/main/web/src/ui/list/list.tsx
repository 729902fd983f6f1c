import type { JSX } from 'preact';
import { useParley } from '../shared/context';
import { Logo, FlagOf } from '../components/flag';
import { Icon } from '../components/icon';
import { lazy } from '../shared/lazy';
import { go, route } from '../shared/route';
import { Rows } from './rows';
import { Status } from './status';
import { t } from '../shared/texts';

const Results = lazy(async () => (await import('../search/results')).Results);

/** The left side: search, conversations and connection status. */
export function List(): JSX.Element {
  const parley = useParley();
  const found = parley.found.value;
  const me = parley.me.value;
  return (
    <section class="list" aria-label={t('conversations')}>
      <header>
        <Logo />
        <h1>Parley</h1>
        <button
          type="button"
          class="bare square"
          aria-label={t('begin')}
          title={t('begin')}
          onClick={() => go({ at: 'begin' })}
        >
          <Icon name="add" />
        </button>
        <button
          type="button"
          class="bare square"
          aria-label={t('settings')}
          title={t('settings')}
          onClick={() => go({ at: 'settings' })}
        >
          {me && <FlagOf address={me.address} />}
        </button>
      </header>
      <div class="search" role="search">
        <input
          id="search"
          type="search"
          autocomplete="off"
          aria-label={t('search')}
          placeholder={t('search')}
          value={found?.text ?? ''}
          onInput={event => parley.search(event.currentTarget.value)}
        />
        <kbd aria-hidden="true">/</kbd>
      </div>
      <div class="rows">{found ? <Results found={found} /> : <Conversations />}</div>
      <Status />
    </section>
  );
}

function Conversations(): JSX.Element {
  const parley = useParley();
  const conversations = parley.conversations.value;
  const strangers = parley.requests.value;
  const open = 'chat' in route.value ? route.value.chat : undefined;
  return (
    <>
      {strangers.length > 0 && (
        <details
          class="strangers"
          open={conversations.length === 0 || strangers.some(chat => chat.id === open) || undefined}
        >
          <summary>{t('newPeople', { count: strangers.length })}</summary>
          <Rows chats={strangers} open={open} />
        </details>
      )}
      {conversations.length + strangers.length === 0 && <EmptyList />}
      <Rows chats={conversations} open={open} />
    </>
  );
}

function EmptyList(): JSX.Element {
  return (
    <div class="nobody">
      <p>{t('nobody')}</p>
      <button type="button" class="main narrow" onClick={() => go({ at: 'begin' })}>
        {t('nobody.invite')}
      </button>
    </div>
  );
}
