import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { fold } from '../../fold';
import type { Chat, ChatId, Conversation, Message } from '../../model';
import { whyReadOnly } from '../chat/read-only';
import { Button } from '../components/button';
import { SearchField } from '../components/field';
import { Card } from '../components/row';
import { Sheet } from '../components/sheet';
import { CheckRow } from '../components/switch';
import { showToast } from '../components/toast';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { ChatFlag, TitleOf, titleOf } from '../shared/person';
import { language, t } from '../shared/texts';
import { usePaging } from '../shared/use-paging';

/** Sends a copy of a message to the chats that the user selects. */
export function Forward({
  chat,
  message,
  onClose,
}: {
  chat: Chat;
  message: Message;
  onClose: () => void;
}): JSX.Element {
  const { conversations, archived } = useParley();
  // A message that arrives must not move the rows under the user's finger.
  const writable = useMemo(() => [...conversations.peek(), ...archived.peek()].filter(one => !whyReadOnly(one)), []);
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState<readonly ChatId[]>([]);
  const { busy, problem, run } = useAction();
  const wanted = fold(text.trim());
  const matches = useMemo(() => writable.filter(one => fold(titleOf(one)).includes(wanted)), [wanted]);
  const [shown, end] = usePaging(matches);
  const titles = chosen.map(id => titleOf(writable.find(one => one.id === id)!));

  const choose = ({ id }: Conversation, isChosen: boolean): void =>
    setChosen(isChosen ? [...chosen, id] : chosen.filter(other => other !== id));
  const send = async (): Promise<void> => {
    await chat.forward(message.id, chosen);
    onClose();
    showToast(
      chosen.length > 1 ? t('forward.doneCount', { count: chosen.length }) : t('forward.done', { name: titles[0]! }),
    );
  };
  return (
    <Sheet title={t('forward.title')} onClose={onClose}>
      <SearchField label={t('forward.search')} value={text} onInput={setText} />
      {shown.length > 0 && (
        <Card>
          {shown.map(one => (
            <CheckRow
              key={one.id}
              picture={<ChatFlag chat={one} size={36} />}
              label={<TitleOf chat={one} />}
              detail={one.encryption.state === 'plain' && <span class="warn">{t('message.plain')}</span>}
              checked={chosen.includes(one.id)}
              onChange={isChosen => choose(one, isChosen)}
            />
          ))}
          {end}
        </Card>
      )}
      <p class="no-match quiet centered" role="status">
        {text && shown.length === 0 && t('search.nothing', { text })}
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
