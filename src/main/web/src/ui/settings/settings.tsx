import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Me, Settings as UserSettings } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { CopyButton } from '../shared/copy-button';
import { FlagOf, FlagRow } from '../components/flag';
import { hasMouse } from '../shared/viewport';
import { Keys } from './keys';
import { Page } from '../components/page';
import { Name } from '../shared/person';
import { ChatList } from '../list/chat-list';
import { languages, t } from '../shared/texts';
import { NotificationRows } from '../notifications/settings-rows';

/** The user's name, keys and preferences. */
export function Settings(): JSX.Element {
  const parley = useParley();
  const me = parley.me.value;
  return (
    <Page title={t('settings')}>
      {me && <Profile me={me} />}
      {me && <Keys me={me} />}
      <section>
        <h2>{t('notifications')}</h2>
        <NotificationRows />
      </section>
      <Preferences />
      <Blocked />
      <section>
        <h2>{t('help')}</h2>
        <p class="pair">
          <a href="docs">{t('help.docs')}</a>
          <a href="#operator">{t('help.node')}</a>
          <CopyButton text={parley.report()} label={t('help.report')} />
        </p>
      </section>
    </Page>
  );
}

/** The blocked people, and the groups to which they have added the user. */
function Blocked(): JSX.Element | null {
  const parley = useParley();
  const blocked = parley.blocked.value;
  const hidden = parley.hidden.value;
  if (blocked.length === 0) return null;
  return (
    <section>
      <h2>{t('blocked')}</h2>
      <ul class="members">
        {blocked.map(person => (
          <li key={person.address} class="inline">
            <FlagOf address={person.address} />
            <span>
              <Name person={person} />
            </span>
            <button type="button" onClick={() => void parley.people.unblock(person.address)}>
              {t('unblock')}
            </button>
          </li>
        ))}
      </ul>
      {hidden.length > 0 && (
        <details>
          <summary>{t('blocked.groups', { count: hidden.length })}</summary>
          <ChatList chats={hidden} />
        </details>
      )}
    </section>
  );
}

function Profile({ me }: { me: Me }): JSX.Element {
  const parley = useParley();
  const id = useId();
  const [name, setName] = useState(me.name);
  const { busy, problem, run } = useAction();
  return (
    <form
      onSubmit={event => {
        event.preventDefault();
        void run(() => parley.account.rename(name.trim()));
      }}
    >
      <label for={id}>{t('welcome.name')}</label>
      <div class="inline">
        <input
          id={id}
          required
          maxLength={64}
          autocomplete="nickname"
          value={name}
          onInput={event => setName(event.currentTarget.value)}
        />
        <button disabled={busy || name.trim() === me.name}>{t('save')}</button>
      </div>
      <ErrorMessage of={problem} />
      <FlagRow address={me.address} />
      <p class="small quiet">{t('flags.text')}</p>
      <p>
        <code>{me.address}</code>
      </p>
    </form>
  );
}

type Switch = 'enterSends' | 'singleKeys' | 'notify' | 'notifyWithText' | 'tellReads';

function Switches({ of }: { of: readonly Switch[] }): JSX.Element {
  const parley = useParley();
  const settings = parley.settings.value;
  const change = async (which: Switch, on: boolean): Promise<void> => {
    const refused =
      which === 'notify' &&
      on &&
      (!('Notification' in window) || (await Notification.requestPermission()) !== 'granted');
    parley.change({ [which]: on && !refused });
  };
  return (
    <>
      {of.map(which => (
        <label key={which} class="choice">
          <input
            type="checkbox"
            checked={settings[which]}
            onChange={event => void change(which, event.currentTarget.checked)}
          />
          {t(`set.${which}`)}
        </label>
      ))}
    </>
  );
}

function Preferences(): JSX.Element {
  const parley = useParley();
  const settings = parley.settings.value;
  return (
    <section>
      <h2>{t('preferences')}</h2>
      <div class="fields">
        <label>
          {t('language')}
          <select value={settings.language} onChange={event => parley.change({ language: event.currentTarget.value })}>
            <option value="">{t('system')}</option>
            {languages.map(({ code, name }) => (
              <option key={code} value={code} lang={code}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <label>
          {t('theme')}
          <select
            value={settings.theme}
            onChange={event => parley.change({ theme: event.currentTarget.value as UserSettings['theme'] })}
          >
            <option value="system">{t('system')}</option>
            <option value="day">{t('theme.day')}</option>
            <option value="night">{t('theme.night')}</option>
          </select>
        </label>
      </div>
      <Switches of={hasMouse ? ['tellReads', 'enterSends', 'singleKeys'] : ['tellReads', 'singleKeys']} />
    </section>
  );
}
