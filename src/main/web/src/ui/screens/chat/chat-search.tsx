import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Chat, Message } from '../../../model';
import { Button } from '../../components/button';
import { SearchField } from '../../components/field';
import { PersonFlag } from '../../components/flag';
import { moveAmongRows } from '../../shared/focus';
import { focusHit } from '../../shared/focus';
import { t } from '../../shared/texts';
import { Name } from '../../widgets/people/person';
import { Filters } from '../../widgets/search/filters';
import { HitRow } from '../../widgets/search/hit-row';
import { Outcome } from '../../widgets/search/outcome';

/** The search in one chat, shown in place of its messages. */
export function ChatSearch({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const found = chat.found.value;
  useEffect(() => {
    document.getElementById('chat-search')?.focus();
    return () => chat.search('');
  }, []);
  const show = async (message: Message): Promise<void> => {
    await chat.show(message.id);
    focusHit({ chat: chat.id, message: message.id, words: found!.text });
    onClose();
  };
  const press = (event: TargetedKeyboardEvent<HTMLElement>): void => {
    if (event.key !== 'Escape') return moveAmongRows(event);
    event.preventDefault();
    onClose();
  };
  return (
    <div class="chat-search" role="search" aria-label={t('search.inChat')} onKeyDown={press}>
      <div class="chat-search-bar">
        <SearchField
          id="chat-search"
          label={t('search.inChat')}
          enterkeyhint="search"
          value={found?.text ?? ''}
          onInput={text => chat.search(text, found?.filter)}
        />
        <Button compact onClick={onClose}>
          {t('cancel')}
        </Button>
      </div>
      <Filters
        text={found?.text ?? ''}
        filter={found?.filter ?? {}}
        within={chat.conversation.value}
        onSearch={(text, filter) => chat.search(text, filter)}
      />
      <div class="list-scroller">
        <ul>
          {found?.messages.map(({ message }) => (
            <HitRow
              key={message.id}
              message={message}
              wanted={found.text}
              flag={<PersonFlag person={message.author} />}
              title={message.own ? <bdi class="name">{t('message.you')}</bdi> : <Name person={message.author} />}
              onClick={() => void show(message)}
            />
          ))}
        </ul>
        <Outcome found={found} />
      </div>
    </div>
  );
}
