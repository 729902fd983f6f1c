import { signal, useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Chat, Message } from '../../model';
import { focusComposer, messageToFocus } from '../shared/focus';
import { Icon } from '../components/icon';
import { Entry } from './message';
import { titleOf } from '../shared/person';
import { t } from '../shared/texts';
import { day, isSameDay } from '../shared/time';
import { useReading } from './use-reading';
import { useScrollAnchor } from './use-scroll-anchor';

/** Messages of one author within this time are grouped. */
const TOGETHER_MS = 5 * 60_000;

const isBubble = (message: Message | undefined): boolean =>
  message?.content.type === 'text' || message?.content.type === 'closed';

const together = (a: Message | undefined, b: Message | undefined): boolean =>
  a !== undefined &&
  b !== undefined &&
  isBubble(a) &&
  isBubble(b) &&
  a.author.address === b.author.address &&
  b.time - a.time < TOGETHER_MS &&
  isSameDay(a.time, b.time);

/** The messages of a conversation. It grows from the bottom, so the browser itself stays at the newest one. */
export function Log({ chat }: { chat: Chat }): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  const [away, setAway] = useState(false);
  const active = useMemo(() => signal(''), []);
  const messages = chat.messages.value;
  const earlier = chat.earlier.value;
  // A separate signal: otherwise each keystroke in a draft would render all messages again.
  const kind = useComputed(() => chat.conversation.value.kind).value;
  const lastOwn = messages.findLast(message => message.own && isBubble(message))?.id;
  useReading(scroller, chat);
  useScrollAnchor(scroller, messages, !chat.later.value);
  useEffect(() => {
    const first = scroller.current?.querySelector('.since');
    if (first && scroller.current && first.getBoundingClientRect().top < scroller.current.getBoundingClientRect().top) {
      first.scrollIntoView({ block: 'start' });
    }
  }, []);

  useEffect(() => {
    const message = document.getElementById(messageToFocus.value);
    if (!message) return;
    messageToFocus.value = '';
    message.scrollIntoView({ block: 'center' });
    message.focus({ preventScroll: true });
  }, [messages, messageToFocus.value]);

  const newest = async (): Promise<void> => {
    await chat.showNewest();
    scroller.current?.scrollTo({ top: 0, behavior: 'smooth' });
  };

  return (
    <div class="log-frame">
      <div
        ref={scroller}
        class="log"
        tabIndex={0}
        role="group"
        aria-label={t('messages')}
        onScroll={event => setAway(event.currentTarget.scrollTop < -200)}
        onKeyDown={event => moveFocus(event)}
      >
        <ol>
          <li class="top quiet small">
            {earlier === 'end' ? (
              <p>{messages.length === 0 ? <EmptyChat chat={chat} /> : t('top')}</p>
            ) : (
              <button
                type="button"
                class="bare"
                data-earlier
                disabled={earlier === 'loading'}
                onClick={() => void chat.showEarlier()}
              >
                {t('earlier')}
              </button>
            )}
          </li>
          {messages.map((message, index) => {
            const before = messages[index - 1];
            return (
              <Entry
                key={message.id}
                chat={chat}
                kind={kind}
                message={message}
                active={active}
                day={before && isSameDay(before.time, message.time) ? undefined : day(message.time)}
                firstUnread={message.id === chat.firstUnread}
                follows={together(before, message)}
                followed={together(message, messages[index + 1])}
                newestOwn={message.id === lastOwn}
              />
            );
          })}
          {chat.later.value && (
            <li class="top">
              <button type="button" class="bare" data-later onClick={() => void chat.showLater()}>
                {t('later')}
              </button>
            </li>
          )}
        </ol>
      </div>
      {(away || chat.later.value) && (
        <button
          type="button"
          class="square newest"
          aria-label={t('newest')}
          title={t('newest')}
          onClick={() => void newest()}
        >
          <Icon name="down" />
        </button>
      )}
    </div>
  );
}

/** The text for an empty conversation. It mentions encryption only if the conversation is encrypted. */
function EmptyChat({ chat }: { chat: Chat }): JSX.Element {
  const conversation = chat.conversation.value;
  const { kind, encryption } = conversation;
  const state = kind !== 'channel' && encryption.state !== 'encrypted' ? 'plain' : kind;
  return <>{t(`empty.${state}`, { name: titleOf(conversation) })}</>;
}

/** Arrow keys move the focus from message to message, and from the last one to the composer. */
function moveFocus(event: KeyboardEvent): void {
  if (event.altKey || (event.key !== 'ArrowUp' && event.key !== 'ArrowDown')) return;
  const from = document.activeElement?.closest('.message');
  if (!from) return;
  event.preventDefault();
  const all = [...document.querySelectorAll<HTMLElement>('.log .message')];
  const next = all[all.indexOf(from as HTMLElement) + (event.key === 'ArrowUp' ? -1 : 1)];
  if (next) next.focus();
  else if (event.key === 'ArrowDown') focusComposer();
}
