import { type Signal, useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Chat, Conversation, Message } from '../../model';
import { useAction } from '../shared/action';
import { replyTarget } from './reply-target';
import { SendFailure } from './send-failure';
import { FlagOf } from '../components/flag';
import { focusComposer, messageToFocus } from '../shared/focus';
import { Icon } from '../components/icon';
import { lazy } from '../shared/lazy';
import { nameOf, Name } from '../shared/person';
import { LinkifiedText } from './linkified-text';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { clock } from '../shared/time';
import { describeDelivery, event, names } from '../shared/descriptions';

const File = lazy(async () => (await import('../files/file')).File);
const MessageDetails = lazy(async () => (await import('./message-details')).MessageDetails);

interface Props {
  chat: Chat;
  kind: Conversation['kind'];
  message: Message;
  /** The id of the hovered or focused message. */
  active: Signal<string>;
  /** The date heading above the first message of a day. */
  day?: string;
  firstUnread: boolean;
  /** Whether the message is grouped with the previous one (`follows`) or the next one (`followed`). */
  follows: boolean;
  followed: boolean;
  newestOwn: boolean;
}

/** An entry of the log: a message bubble, or an event as a line of text. */
export function Entry(props: Props): JSX.Element {
  const { message, day, firstUnread } = props;
  const happened = event(message.content, nameOf(message.author), message.own);
  return (
    <>
      {day && <li class="day">{day}</li>}
      {firstUnread && (
        <li class="since">
          <span>{t('new')}</span>
        </li>
      )}
      {happened === null ? <MessageBubble {...props} /> : <Event {...props} text={happened} />}
    </>
  );
}

/** An event, such as a membership change. If it is the user's own and was not sent, the failure is shown. */
function Event({ chat, message, text }: Props & { text: string }): JSX.Element {
  const { delivery: state } = message;
  return (
    <li class="event quiet small">
      {text} {state?.state === 'failed' && <SendFailure chat={chat} message={message} problem={state.problem} />}
    </li>
  );
}

function MessageBubble({ chat, kind, message, active, follows, followed, newestOwn }: Props): JSX.Element {
  const [open, setOpen] = useState(false);
  const isActive = useComputed(() => active.value === message.id).value;
  const { own, author, content } = message;
  const hasFile = content.type === 'text' && content.file !== undefined;
  const act = actions(chat, message, () => setOpen(true));
  const shows = message.delivery && (newestOwn || ['failed', 'waiting', 'sending'].includes(message.delivery.state));
  return (
    <li
      id={message.id}
      class={`message ${own ? 'own' : 'theirs'}${follows ? ' follows' : ''}`}
      tabIndex={-1}
      onPointerEnter={() => (active.value = message.id)}
      onFocusIn={() => (active.value = message.id)}
      onKeyDown={act.keys}
    >
      {!own && !follows && kind !== 'dialog' && (
        <p class="author">
          <FlagOf address={author.address} />
          <Name person={author} />
        </p>
      )}
      <div class="cloth">
        <Body chat={chat} message={message} />
        {isActive && <Tools act={act} />}
      </div>
      {message.warning && (
        <p class="small alarm">
          {message.warning.type === 'old_key'
            ? t('warning.old_key')
            : t('warning.readers', { names: names([...message.warning.more, ...message.warning.fewer]) })}
        </p>
      )}
      {(!followed || shows) && (
        <p class="meta quiet">
          <time>{clock(message.time)}</time>
          {shows && message.delivery && (
            <>
              {' · '}
              {message.delivery.state === 'failed' ? (
                <SendFailure chat={chat} message={message} problem={message.delivery.problem} />
              ) : (
                describeDelivery(message.delivery, kind !== 'dialog')
              )}
              {hasFile && ['sending', 'waiting'].includes(message.delivery.state) && (
                <>
                  {' · '}
                  <button type="button" class="link" onClick={() => void chat.discard(message.id)}>
                    {t('delete')}
                  </button>
                </>
              )}
            </>
          )}
        </p>
      )}
      {open && <MessageDetails message={message} onClose={() => setOpen(false)} />}
    </li>
  );
}

function Body({ chat, message }: { chat: Chat; message: Message }): JSX.Element {
  const { content } = message;
  if (content.type === 'closed') return <Closed chat={chat} content={content} />;
  if (content.type === 'moved') {
    return (
      <p>
        {t('moved')}{' '}
        <button type="button" class="link" onClick={() => go({ at: 'chat', chat: content.to })}>
          {t('moved.go')}
        </button>
      </p>
    );
  }
  if (content.type !== 'text') return <p />;
  const quote = content.replyTo;
  const show = async (): Promise<void> => {
    if (!quote) return;
    await chat.show(quote.id);
    messageToFocus.value = quote.id;
  };
  return (
    <>
      {quote && (
        <button type="button" class="quote" onClick={() => void show()}>
          <span class="small">{quote.author ? <Name person={quote.author} /> : t('quote.unknown')}</span>
          <span class="small quiet" dir="auto">
            {quote.text || t('file')}
          </span>
        </button>
      )}
      {content.file && <File chat={chat} message={message} file={content.file} text={content.text} />}
      {content.text && (
        <p class="text" dir="auto">
          <LinkifiedText text={content.text} />
        </p>
      )}
    </>
  );
}

/** A message that this device cannot decrypt, with a button to ask for its key. */
function Closed({
  chat,
  content: { reason, ask },
}: {
  chat: Chat;
  content: Extract<Message['content'], { type: 'closed' }>;
}): JSX.Element {
  const { busy, run } = useAction();
  const name = ask ? nameOf(ask.person) : '';
  return (
    <>
      <p class="closed">{t(`closed.${reason}`)}</p>
      {ask?.asked && <p class="small quiet">{t('closed.asked', { name })}</p>}
      {ask && !ask.asked && (
        <button type="button" disabled={busy} onClick={() => void run(() => chat.askForKeys(ask.person.address))}>
          {t('closed.ask', { name })}
        </button>
      )}
    </>
  );
}

interface Actions {
  reply: () => void;
  copy: () => void;
  details: () => void;
  keys: (event: KeyboardEvent) => void;
}

function actions(chat: Chat, message: Message, details: () => void): Actions {
  const { content } = message;
  const text = content.type === 'text' ? content.text : '';
  const reply = (): void => {
    replyTarget.value = { chat: chat.id, message };
    focusComposer();
  };
  const copy = (): void => void navigator.clipboard?.writeText(text);
  const byKey: Record<string, () => void> = { r: reply, c: copy, i: details };
  const keys = (event: KeyboardEvent): void => {
    const act = byKey[event.key.toLowerCase()];
    if (!act || event.ctrlKey || event.metaKey || event.altKey || event.target !== event.currentTarget) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  };
  return { reply, copy, details, keys };
}

function Tools({ act }: { act: Actions }): JSX.Element {
  return (
    <span class="tools">
      <button type="button" class="bare" aria-label={t('reply')} title={`${t('reply')} (R)`} onClick={act.reply}>
        <Icon name="reply" />
      </button>
      {/* Browsers offer the clipboard only on localhost or over HTTPS. */}
      {navigator.clipboard && (
        <button type="button" class="bare" aria-label={t('copy')} title={`${t('copy')} (C)`} onClick={act.copy}>
          <Icon name="copy" />
        </button>
      )}
      <button type="button" class="bare" aria-label={t('details')} title={`${t('details')} (I)`} onClick={act.details}>
        <Icon name="info" />
      </button>
    </span>
  );
}
