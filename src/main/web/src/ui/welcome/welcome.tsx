import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Person } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { FlagRow } from '../components/flag';
import { lazy } from '../shared/lazy';
import { Name } from '../shared/person';
import { replace, route } from '../shared/route';
import { t } from '../shared/texts';
import { usePerson } from '../shared/use-person';

const SignIn = lazy(async () => (await import('./sign-in')).SignIn);

/** The first screen: a name is enough. The whole window is the Blue Peter, a white square on blue. */
export function Welcome(): JSX.Element {
  const at = route.value;
  const [known, setKnown] = useState(at.at === 'joining');
  const invited = at.at === 'invited' ? at.by : undefined;
  const inviter = usePerson(invited);
  return (
    <main class="splash">
      <div class="panel">
        <p class="wordmark">Parley</p>
        {known ? <SignIn onBack={() => setKnown(false)} /> : <Start inviter={inviter} onKnown={() => setKnown(true)} />}
      </div>
    </main>
  );
}

interface StartProps {
  inviter: Person | undefined;
  onKnown: () => void;
}

function Start({ inviter, onKnown }: StartProps): JSX.Element {
  const parley = useParley();
  const [name, setName] = useState('');
  const start = useAction();
  const begin = async (): Promise<void> => {
    await parley.account.start(name.trim());
    // Uses the route, not `inviter`, so that it also works before the node has answered about the inviter.
    const at = route.value;
    if (at.at === 'invited') replace({ at: 'chat', chat: await parley.people.dialog(at.by) });
    else if (at.at !== 'operator') replace({ at: 'list' });
  };
  return (
    <form
      onSubmit={event => {
        event.preventDefault();
        void start.run(begin);
      }}
    >
      {inviter ? <Inviter person={inviter} /> : <h1>{t('welcome.title')}</h1>}
      <p>{t(route.value.at === 'operator' ? 'welcome.operator' : 'welcome.text')}</p>
      <label for="name">{t('welcome.name')}</label>
      <input
        id="name"
        required
        maxLength={64}
        autocomplete="nickname"
        autofocus
        value={name}
        onInput={event => setName(event.currentTarget.value)}
      />
      {parley.connection.value.origin === 'exposed' && <p class="notice">{t('welcome.exposed')}</p>}
      <button class="main" disabled={start.busy}>
        {t('welcome.start')}
      </button>
      <ErrorMessage of={start.problem} />
      {inviter ? (
        <p class="small quiet">{t('welcome.pasteThere')}</p>
      ) : (
        <button type="button" class="link" onClick={onKnown}>
          {t('welcome.known')}
        </button>
      )}
    </form>
  );
}

function Inviter({ person }: { person: Person }): JSX.Element {
  return (
    <>
      <FlagRow address={person.address} />
      <h1>
        <Name person={person} /> {t('welcome.invites')}
      </h1>
    </>
  );
}
