import type { JSX } from 'preact';
import type { Conversation } from '../../model';
import { FlagOf } from '../components/flag';
import { flagOf, nameOf, TitleOf } from '../shared/person';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { brief } from '../shared/time';
import { line } from '../shared/descriptions';

/** A conversation in the list. */
export function Row({ chat, current }: { chat: Conversation; current: boolean }): JSX.Element {
  return (
    <li>
      <button
        type="button"
        class="chat-row"
        aria-current={current || undefined}
        onClick={() => go({ at: 'chat', chat: chat.id })}
      >
        <FlagOf address={flagOf(chat)} shape={chat.kind} />
        <span class="title">
          <TitleOf chat={chat} />
          {chat.peer?.verified && <span class="calm mark">{t('checked')}</span>}
        </span>
        <time class="quiet">{brief(chat.time)}</time>
        <span class="preview quiet">
          <Preview chat={chat} />
        </span>
        <Unread chat={chat} />
      </button>
    </li>
  );
}

function Preview({ chat }: { chat: Conversation }): JSX.Element {
  if (chat.draft) {
    return (
      <>
        <span class="alarm">{t('draft')}</span> <bdi>{chat.draft}</bdi>
      </>
    );
  }
  if (!chat.last) return <>{t('empty.row')}</>;
  const { author, own, content } = chat.last;
  const text = <bdi>{line(content, nameOf(author), own)}</bdi>;
  if (content.type !== 'text') return text;
  if (own) {
    return (
      <>
        {t('you')} {text}
      </>
    );
  }
  if (chat.kind !== 'group') return text;
  return (
    <>
      <bdi>{nameOf(author)}</bdi>: {text}
    </>
  );
}

function Unread({ chat }: { chat: Conversation }): JSX.Element | null {
  if (chat.unread === 0) return null;
  return (
    <span class={chat.muted ? 'unread muted' : 'unread'}>
      <span aria-hidden="true">
        {chat.unread}
        {chat.unreadCapped && '+'}
      </span>
      <span class="visually-hidden">{t('unread', { count: chat.unread })}</span>
    </span>
  );
}
