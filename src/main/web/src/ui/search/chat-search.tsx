import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Chat, Message } from '../../model';
import { FlagOf } from '../components/flag';
import { messageToFocus } from '../shared/focus';
import { Icon } from '../components/icon';
import { Name } from '../shared/person';
import { HitRow, NoResults } from './results';
import { t } from '../shared/texts';

/** The search in one conversation, shown instead of its messages. */
export function ChatSearch({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const found = chat.found.value;
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    input.current?.focus();
    return () => chat.search('');
  }, []);
  const show = async (message: Message): Promise<void> => {
    await chat.show(message.id);
    messageToFocus.value = message.id;
    onClose();
  };
  const press = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    onClose();
  };
  return (
    <div class="find" role="search" aria-label={t('findHere')} onKeyDown={press}>
      <p class="inline">
        <input
          ref={input}
          type="search"
          autocomplete="off"
          aria-label={t('findHere')}
          placeholder={t('findHere')}
          onInput={event => chat.search(event.currentTarget.value)}
        />
        <button type="button" class="bare square" aria-label={t('close')} title={t('close')} onClick={onClose}>
          <Icon name="close" />
        </button>
      </p>
      <p class="visually-hidden" role="status">
        {found && !found.searching && t('found', { count: found.messages.length })}
      </p>
      <ul class="rows">
        {found?.messages.map(({ message }) => (
          <HitRow key={message.id} message={message} text={found.text} onClick={() => void show(message)}>
            <FlagOf address={message.author.address} />
            <span class="title">
              <Name person={message.author} />
            </span>
          </HitRow>
        ))}
      </ul>
      {found?.messages.length === 0 && <NoResults found={found} />}
    </div>
  );
}
