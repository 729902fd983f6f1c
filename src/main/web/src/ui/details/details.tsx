import type { JSX } from 'preact';
import type { Chat, Conversation, Person } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Digits } from '../components/digits';
import { FlagOf, FlagRow } from '../components/flag';
import { Group } from './group';
import { Page } from '../components/page';
import { flagOf, nameOf, TitleOf } from '../shared/person';
import { replace } from '../shared/route';
import { t } from '../shared/texts';
import { date } from '../shared/time';
import { encryption } from '../shared/descriptions';

/** The details and settings of a conversation. */
export function Details({ chat }: { chat: Chat }): JSX.Element {
  const parley = useParley();
  const conversation = chat.conversation.value;
  return (
    <Page title={t('details')}>
      <section class="portrait">
        <FlagOf address={flagOf(conversation)} shape={conversation.kind} />
        <h2>
          <TitleOf chat={conversation} />
        </h2>
        <Encryption conversation={conversation} />
        <label class="choice">
          <input
            type="checkbox"
            checked={conversation.muted}
            onChange={event => parley.chats.mute(chat.id, event.currentTarget.checked ? Infinity : 0)}
          />
          {t('mute')}
        </label>
      </section>
      {conversation.peer ? <Identity person={conversation.peer} /> : <Group chat={chat} conversation={conversation} />}
    </Page>
  );
}

function Encryption({ conversation }: { conversation: Conversation }): JSX.Element {
  const { text, warns } = encryption(conversation);
  return <p class={warns ? 'alarm' : 'quiet'}>{text}</p>;
}

/** Lets the user verify a person: the flags are only a hint, the safety number is the proof. */
function Identity({ person }: { person: Person }): JSX.Element {
  const parley = useParley();
  const number = parley.people.safetyNumber(person.address);
  const { busy, problem, run } = useAction();
  const set = (checked: boolean): void => void run(() => parley.people.setVerified(person.address, checked));
  const block = async (): Promise<void> => {
    await parley.people.block(person.address);
    replace({ at: 'list' });
  };
  return (
    <>
      <section>
        <h2>{t('safety')}</h2>
        <p>{t('safety.text', { name: nameOf(person) })}</p>
        <Digits of={number} />
        {person.verified ? (
          <p>
            <span class="calm">{t('safety.checked', { date: date(person.verified) })}</span>{' '}
            <button type="button" class="link" disabled={busy} onClick={() => set(false)}>
              {t('safety.undo')}
            </button>
          </p>
        ) : (
          <button type="button" class="main" disabled={busy} onClick={() => set(true)}>
            {t('safety.same')}
          </button>
        )}
      </section>
      <section>
        <h2>{t('address')}</h2>
        <FlagRow address={person.address} />
        <p>
          <code>{person.address}</code>
        </p>
      </section>
      <section>
        <button type="button" class="danger" disabled={busy} onClick={() => void run(block)}>
          {t('block.name', { name: nameOf(person) })}
        </button>
        <p class="small quiet">{t('block.text')}</p>
        <ErrorMessage of={problem} />
      </section>
    </>
  );
}
