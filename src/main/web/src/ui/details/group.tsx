import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Address, Chat, Conversation } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { PeoplePicker } from '../shared/people-picker';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { MemberRow } from './member';
import { t } from '../shared/texts';

/** The members of a group or channel, and what the user may do there. */
export function Group({ chat, conversation }: { chat: Chat; conversation: Conversation }): JSX.Element {
  const members = chat.members.value;
  const isAdmin = conversation.role === 'admin';
  const [adding, setAdding] = useState(false);
  return (
    <>
      {isAdmin && <Title chat={chat} title={conversation.title} />}
      <section>
        <h2>{t('members', { count: members.length })}</h2>
        <ul class="members">
          {members.map(member => (
            <MemberRow key={member.person.address} chat={chat} member={member} />
          ))}
        </ul>
        {isAdmin && (
          <button type="button" onClick={() => setAdding(true)}>
            {t('members.add')}
          </button>
        )}
        {adding && <Add chat={chat} onClose={() => setAdding(false)} />}
      </section>
      {conversation.role && <Leave chat={chat} />}
    </>
  );
}

function Title({ chat, title }: { chat: Chat; title: string }): JSX.Element {
  const parley = useParley();
  const id = useId();
  const [text, setText] = useState(title);
  const { busy, problem, run } = useAction();
  return (
    <form
      onSubmit={event => {
        event.preventDefault();
        void run(() => parley.groups.rename(chat.id, text.trim()));
      }}
    >
      <label for={id}>{t('title')}</label>
      <div class="inline">
        <input
          id={id}
          required
          maxLength={64}
          autocomplete="off"
          value={text}
          onInput={event => setText(event.currentTarget.value)}
        />
        <button disabled={busy || text.trim() === title}>{t('save')}</button>
      </div>
      <ErrorMessage of={problem} />
    </form>
  );
}

function Add({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const parley = useParley();
  const [chosen, setChosen] = useState<readonly Address[]>([]);
  const { busy, problem, run } = useAction();
  const add = async (): Promise<void> => {
    if (await run(() => parley.groups.add(chat.id, chosen))) onClose();
  };
  return (
    <Sheet title={t('members.add')} onClose={onClose}>
      <PeoplePicker
        chosen={chosen}
        onChange={setChosen}
        without={chat.members.value.map(member => member.person.address)}
      />
      <button type="button" class="main" disabled={busy || chosen.length === 0} onClick={() => void add()}>
        {t('members.add')}
      </button>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}

/** Leaves the group after a confirmation, which has a special warning for the last admin. */
function Leave({ chat }: { chat: Chat }): JSX.Element {
  const parley = useParley();
  const [asking, setAsking] = useState(false);
  const { busy, problem, run } = useAction();
  const admins = chat.members.value.filter(member => member.role === 'admin');
  const isLast = chat.conversation.value.role === 'admin' && admins.length === 1;
  const leave = async (): Promise<void> => {
    if (await run(() => parley.groups.leave(chat.id))) setAsking(false);
  };
  return (
    <section>
      <button type="button" class="danger" onClick={() => setAsking(true)}>
        {t('leave')}
      </button>
      {asking && (
        <Sheet title={t('leave')} onClose={() => setAsking(false)}>
          <p>{t(isLast ? 'leave.last' : 'leave.text')}</p>
          <button type="button" class="danger" disabled={busy} onClick={() => void leave()}>
            {t('leave')}
          </button>
          <ErrorMessage of={problem} />
        </Sheet>
      )}
    </section>
  );
}
