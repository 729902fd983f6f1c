import { type Signal, useSignal } from '@preact/signals';
import type { JSX, RefObject } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { Chat, MessageId } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { Badge } from '../../components/badge';
import { IconButton } from '../../components/button';
import { Icon } from '../../components/icon';
import { useParley } from '../../shared/context';
import { chosenHit, focusComposer, markUnselected, messageToFocus } from '../../shared/focus';
import { isSingleChat } from '../../shared/single-chat';
import { t } from '../../shared/texts';
import { day } from '../../shared/time';
import { hasMouse } from '../../shared/viewport';
import { forgetReachedReply, QuoteProgress, repliesLeft, returnToReply } from '../../widgets/messages/quote-jump';
import { TypingLine } from '../../widgets/messages/typing';
import { MentionJump } from '../../widgets/text/mention-jump';
import { EmptyGroup } from './empty-group';
import { entriesOf, type Entry, isWritten } from './entries';
import { FloatingDate, useFloatingDate } from './floating-date';
import {
  Beginning,
  ComingsLine,
  EventLine,
  ExpiredLine,
  FeatureLine,
  isFeatureLine,
  RowBoundary,
  MembersLine,
  MissingLine,
  ShowMore,
  StretchLine,
} from './lines';
import { MessageRow } from './message/message';
import { mark } from './message/message-actions';
import { useWatchReaders } from './message/readers';
import { useMessageInput } from './message/use-message-input';
import { useReading } from './use-reading';
import { useScrollAnchor } from './use-scroll-anchor';

/** The scroll distance from which a button offers to jump to the newest message. */
const AWAY_PX = 200;

interface Props {
  chat: Chat;
  scroller: RefObject<HTMLDivElement | null>;
  /** Whether the details or the search cover the log, so that nothing is marked as read. */
  isCovered: boolean;
}

/** The messages of a chat. It grows from the bottom, so the browser itself stays at the newest one. */
export function Log({ chat, scroller, isCovered }: Props): JSX.Element {
  const parley = useParley();
  const swipeHint = useRef<HTMLSpanElement>(null);
  const shownUnread = useRef<MessageId>(undefined);
  const isAway = useSignal(false);
  const floating = useFloatingDate();
  const hit = chosenHit.value;
  const messages = chat.messages.value;
  const hasEarlier = chat.earlier.value !== 'end';
  const isOpening = chat.earlier.value === 'loading' && !messages.some(isWritten);
  const hidesSetUp = isSingleChat && (!hasEarlier || isOpening);
  const hasLater = chat.later.value;
  const { kind, unread: allUnread, unreadCapped } = useMemo(() => chat.conversation.peek(), [chat.firstUnread]);
  // The unread divider does not count late messages, which are above it and have their own banner.
  const unread = useMemo(() => allUnread - chat.unseen.peek().length, [chat.firstUnread]);
  const entries = useMemo(
    () => entriesOf(messages, unread > 0 ? chat.firstUnread : undefined, isFeatureLine, hidesSetUp),
    [messages, hidesSetUp],
  );
  const { context, handlers } = useMessageInput(parley, chat, scroller, swipeHint);

  useScrollAnchor(scroller, messages, !hasLater);
  // Scrolls to the unread divider once the messages have loaded, which is after the first render.
  useLayoutEffect(() => {
    const line = shownUnread.current !== chat.firstUnread && scroller.current!.querySelector('.unread-line');
    if (!line) return;
    shownUnread.current = chat.firstUnread;
    const above = scroller.current!.getBoundingClientRect().top - line.getBoundingClientRect().top;
    if (above > 0) scroller.current!.scrollTop -= above + 8;
  }, [entries]);
  useLayoutEffect(() => {
    const row = messageToFocus.value && !isCovered && document.getElementById(messageToFocus.value);
    if (!row) return;
    messageToFocus.value = '';
    (row.querySelector('mark') ?? row).scrollIntoView({ block: 'center' });
    markUnselected(row.id);
    row.focus({ preventScroll: true });
    row.addEventListener('blur', mark(row, 'found'), { once: true });
    forgetReachedReply(scroller.current!);
  }, [messages, messageToFocus.value, isCovered]);
  useEffect(() => () => void (chosenHit.peek()?.chat === chat.id && (chosenHit.value = null)), []);
  useReading(scroller, chat, { messages, entries, isCovered }, top =>
    floating.follow(isAway.peek() || chat.later.peek() ? top : undefined),
  );

  useWatchReaders(chat, kind !== 'dialog' && !isCovered);
  const latestSent = hasLater
    ? undefined
    : messages.findLast(one => one.own && one.content.type === 'text' && !isFeatureLine(one));

  const rowOf = (entry: Entry): JSX.Element => {
    const { key, message } = entry;
    switch (entry.type) {
      case 'bubble':
        return (
          <MessageRow
            context={context}
            message={message}
            startsRun={entry.startsRun}
            inGroup={kind !== 'dialog'}
            isLatestSent={message.id === latestSent?.id}
            searched={hit?.message === message.id ? hit.words : undefined}
          />
        );
      case 'event':
        if (message.content.type === 'missing') return <MissingLine message={message} />;
        if (message.content.type === 'expired') return <ExpiredLine id={key} period={message.content} />;
        return <EventLine context={context} message={message} />;
      case 'line':
        return <FeatureLine chat={chat} message={message} />;
      case 'comings':
        return <ComingsLine id={key} messages={messages.slice(entry.first, entry.last + 1)} />;
      case 'members':
        return <MembersLine id={key} messages={messages.slice(entry.first, entry.last + 1)} />;
      case 'stretch': {
        const isCutOff =
          (hasEarlier && messages.findIndex(isWritten) === entry.first) ||
          (hasLater && entry.last === messages.length - 1);
        return <StretchLine stretch={entry} isCutOff={isCutOff} />;
      }
      case 'day':
        return <li class="date-line name">{day(message.time)}</li>;
      case 'unread':
        return (
          <li class="unread-line">
            <Badge>{t('log.unread', { count: unread, number: unreadCapped ? `${unread}+` : unread })}</Badge>
          </li>
        );
    }
  };

  return (
    <div class="log-frame">
      <span ref={swipeHint} class="swipe-hint">
        <Icon name="reply" />
      </span>
      <div
        ref={scroller}
        class="log"
        tabIndex={0}
        role="group"
        aria-label={t('log')}
        onScroll={({ currentTarget }) => {
          isAway.value = currentTarget.scrollTop < -AWAY_PX;
          forgetReachedReply(currentTarget);
        }}
        {...handlers}
      >
        <div>
          {hasEarlier ? !isOpening && <ShowMore chat={chat} direction="earlier" /> : <Beginning chat={chat} />}
          <ol>
            {entries.map(entry => (
              <RowBoundary key={entry.key} id={entry.key}>
                {rowOf(entry)}
              </RowBoundary>
            ))}
          </ol>
          {hasLater ? <ShowMore chat={chat} direction="later" /> : kind !== 'dialog' && <EmptyGroup chat={chat} />}
          {kind !== 'channel' && <TypingLine chat={chat} />}
        </div>
      </div>
      <FloatingDate date={floating.date} />
      <QuoteProgress />
      <JumpButton chat={chat} scroller={scroller} isAway={isAway} />
      {UI_FEATURES.map(({ LogOverlay }) => LogOverlay && <LogOverlay chat={chat} />)}
    </div>
  );
}

export async function showNewest(chat: Chat, scroller: HTMLElement): Promise<void> {
  repliesLeft.value = [];
  if (chat.later.peek()) {
    await chat.showNewest();
    await new Promise(requestAnimationFrame);
  }
  scroller.scrollTo(0, 0);
}

function JumpButton({ chat, scroller, isAway }: Omit<Props, 'isCovered'> & { isAway: Signal<boolean> }) {
  const returns = repliesLeft.value.length > 0;
  if (!returns && !isAway.value && !chat.later.value) return null;
  const { unread, unreadCapped } = chat.conversation.value;
  const jump = (): void => {
    // Move the focus away from the button, which is about to be removed.
    scroller.current!.focus();
    if (returns) return void returnToReply(chat);
    if (hasMouse) focusComposer();
    void showNewest(chat, scroller.current!);
  };
  const number = unreadCapped ? `${unread}+` : unread;
  return (
    <div class="jump">
      <MentionJump chat={chat} log={scroller} />
      {unread > 0 && <Badge label={t('log.unread', { count: unread, number })}>{number}</Badge>}
      <IconButton icon="down" label={t(returns ? 'quote.back' : 'log.newest')} onClick={jump} />
    </div>
  );
}
