import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { fold } from '../../fold';
import type { Chat, Conversation, Message, Person } from '../../model';
import { whyReadOnly } from '../chat/read-only';
import { Button } from '../components/button';
import { SearchField } from '../components/field';
import { PersonFlag } from '../components/flag';
import { Card } from '../components/row';
import { Sheet } from '../components/sheet';
import { CheckRow } from '../components/switch';
import { showToast } from '../components/toast';
import { useColleagues } from '../network/use-colleagues';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { ChatFlag, Name, nameOf, TitleOf, titleOf } from '../shared/person';
import { language, t } from '../shared/texts';
import { usePaging } from '../shared/use-paging';

/** A chat, or somebody with whom the user has none yet. */
type Recipient = Conversation | Person;

const isChat = (one: Recipient): one is Conversation => 'id' in one;
const keyOf = (one: Recipient): string => (isChat(one) ? one.id : one.address);
const labelOf = (one: Recipient): string => (isChat(one) ? titleOf(one) : nameOf(one));

/** Sends a copy of a message to the chats and people that the user selects. */
export function Forward({
  chat,
  message,
  onClose,
}: {
  chat: Chat;
  message: Message;
  onClose: () => void;
}): JSX.Element {
  const parley = useParley();
  const { conversations, archived, contacts } = parley;
  // A message that arrives must not move the rows under the user's finger.
  const chats = useMemo(() => [...conversations.peek(), ...archived.peek()], []);
  const peers = useMemo(() => new Set(chats.map(({ peer }) => peer?.address)), []);
  const hasNoChat = ({ address, outside }: Person): boolean => !outside && !peers.has(address);
  const known = useMemo(() => [...chats.filter(one => !whyReadOnly(one)), ...contacts.peek().filter(hasNoChat)], []);
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState<readonly Recipient[]>([]);
  const { busy, problem, run } = useAction();
  const wanted = fold(text.trim());
  const matches = useMemo(() => known.filter(one => fold(labelOf(one)).includes(wanted)), [wanted]);
  const [firstMatches, matchesEnd] = usePaging(matches);
  const colleagues = useColleagues(text);
  const shown = matchesEnd ? firstMatches : [...matches, ...colleagues.people.filter(hasNoChat)];
  const titles = chosen.map(labelOf);

  const choose = (one: Recipient, isChosen: boolean): void =>
    setChosen(isChosen ? [...chosen, one] : chosen.filter(other => keyOf(other) !== keyOf(one)));
  const send = async (): Promise<void> => {
    const to = await Promise.all(chosen.map(async one => (isChat(one) ? one.id : parley.people.dialog(one.address))));
    await chat.forward(message.id, to);
    onClose();
    showToast(
      chosen.length > 1 ? t('forward.doneCount', { count: chosen.length }) : t('forward.done', { name: titles[0]! }),
    );
  };
  return (
    <Sheet title={t('forward.title')} onClose={onClose}>
      <SearchField label={t('forward.search')} value={text} onInput={setText} />
      {(shown.length > 0 || colleagues.end) && (
        <Card>
          {shown.map(one => (
            <CheckRow
              key={keyOf(one)}
              picture={isChat(one) ? <ChatFlag chat={one} size={36} /> : <PersonFlag person={one} size={36} />}
              label={isChat(one) ? <TitleOf chat={one} /> : <Name person={one} marks />}
              detail={isChat(one) && one.encryption.state === 'plain' && <span class="warn">{t('message.plain')}</span>}
              checked={chosen.some(other => keyOf(other) === keyOf(one))}
              onChange={isChosen => choose(one, isChosen)}
            />
          ))}
          {matchesEnd ?? colleagues.end}
        </Card>
      )}
      <p class="no-match quiet centered" role="status">
        {text && shown.length === 0 && !colleagues.searching && t('search.nothing', { text })}
      </p>
      <div class="sheet-footer stack">
        {/* The search may hide chosen chats. */}
        {chosen.length > 0 && (
          <small class="truncated">
            {t('forward.to', { names: new Intl.ListFormat(language.value).format(titles) })}
          </small>
        )}
        <ErrorMessage of={problem} />
        <Button look="main" disabled={chosen.length === 0} aria-disabled={busy} onClick={() => void run(send)}>
          {chosen.length > 1 ? t('forward.count', { count: chosen.length }) : t('message.forward')}
        </Button>
      </div>
    </Sheet>
  );
}
