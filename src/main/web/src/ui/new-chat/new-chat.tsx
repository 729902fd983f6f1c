import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Address, Me } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { CopyButton } from '../shared/copy-button';
import { FlagOf, FlagRow } from '../components/flag';
import { lazy } from '../shared/lazy';
import { Page } from '../components/page';
import { Name, short } from '../shared/person';
import { go, replace } from '../shared/route';
import { t } from '../shared/texts';
import { usePerson } from '../shared/use-person';

const QrCode = lazy(async () => (await import('../components/qr-code')).QrCode);

/** The page for starting a conversation: others' invitations, the user's own, new groups and channels. */
export function NewChat(): JSX.Element {
  const parley = useParley();
  const me = parley.me.value;
  return (
    <Page title={t('begin')}>
      <Paste />
      <div class="pair">
        <button type="button" onClick={() => go({ at: 'create', kind: 'group' })}>
          {t('group.new')}
        </button>
        <button type="button" onClick={() => go({ at: 'create', kind: 'channel' })}>
          {t('channel.new')}
        </button>
      </div>
      {me && <Invitation me={me} />}
    </Page>
  );
}

function Paste(): JSX.Element {
  const parley = useParley();
  const id = useId();
  const [text, setText] = useState('');
  const address = parley.people.readInvitation(text);
  return (
    <section>
      <label for={id}>{t('paste')}</label>
      <input
        id={id}
        type="text"
        autocomplete="off"
        spellcheck={false}
        placeholder="0x…"
        value={text}
        onInput={event => setText(event.currentTarget.value)}
      />
      {text.trim() && !address && <p class="small quiet">{t('paste.nothing')}</p>}
      {address && <Card address={address} />}
    </section>
  );
}

/** Shows the sender of an invitation. Nothing is sent before the user writes. */
function Card({ address }: { address: Address }): JSX.Element | null {
  const parley = useParley();
  const person = usePerson(address);
  const { busy, problem, run } = useAction();
  if (!person) return null;
  if (address === parley.me.value?.address) return <p class="quiet">{t('paste.own')}</p>;
  const write = async (): Promise<void> => replace({ at: 'chat', chat: await parley.people.dialog(address) });
  return (
    <div class="card">
      <FlagOf address={address} />
      <p>
        <Name person={person} />
        {person.name && <span class="small quiet">{short(address)}</span>}
      </p>
      <button type="button" class="main" disabled={busy} onClick={() => void run(write)}>
        {t('write')}
      </button>
      <ErrorMessage of={problem} />
    </div>
  );
}

/** Somebody's invitation was opened as a link. */
export function Invited({ by }: { by: Address }): JSX.Element {
  return (
    <Page title={t('invited')}>
      <Card address={by} />
      <p class="quiet">{t('invited.text')}</p>
    </Page>
  );
}

function Invitation({ me }: { me: Me }): JSX.Element {
  const [code, setCode] = useState(false);
  const share = async (): Promise<void> => {
    // Sharing rejects if the user cancels the system dialog; that needs no error message.
    await navigator.share({ text: me.invitation }).catch(() => undefined);
  };
  return (
    <section class="invitation">
      <h2>{t('invitation')}</h2>
      <p>{t('invitation.text')}</p>
      <FlagRow address={me.address} />
      <p>
        <code>{me.invitation}</code>
      </p>
      <div class="pair">
        <CopyButton text={me.invitation} label={t('invitation.copy')} />
        {'share' in navigator && (
          <button type="button" onClick={() => void share()}>
            {t('invitation.share')}
          </button>
        )}
        <button type="button" aria-expanded={code} onClick={() => setCode(!code)}>
          {t(code ? 'qr.hide' : 'qr.show')}
        </button>
      </div>
      {code && <QrCode text={me.invitation} label={t('qr.label')} />}
    </section>
  );
}
