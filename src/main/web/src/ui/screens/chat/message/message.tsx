import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { isOneEmoji } from '../../../../engine/protocol/conversation/emoji';
import type { Message, Quote as Quoted } from '../../../../model';
import { UI_FEATURES } from '../../../../registry/ui';
import { Button, IconButton } from '../../../components/button';
import { PersonFlag } from '../../../components/flag';
import { Icon } from '../../../components/icon';
import { lazy } from '../../../components/lazy';
import { present } from '../../../components/modal';
import { describeFiles, isVisual } from '../../../shared/describe-files';
import { describeDeleted } from '../../../shared/descriptions';
import { nameOf } from '../../../shared/person';
import { t } from '../../../shared/texts';
import { clock } from '../../../shared/time';
import { hasMouse } from '../../../shared/viewport';
import { Quote } from '../../../widgets/messages/quote';
import { jumpToQuoted } from '../../../widgets/messages/quote-jump';
import { canReact, canReply } from '../../../widgets/messages/read-only';
import { Ticks } from '../../../widgets/messages/ticks';
import { AdminBadge, colourOf, Name } from '../../../widgets/people/person';
import { messageText } from '../../../widgets/text/message-text';
import { MessageFiles } from '../files/message-files';
import { type MessageContext, openMessageMenu, openReactionMenu, reply, showInfo } from './message-actions';
import { Reactions } from './reactions';
import { describeReaders } from './readers';
import { SendFailure } from './send-failure';

const RestoreMessage = lazy(async () => (await import('./restore-message')).RestoreMessage);

/** Matches stacked combining marks. Only such texts are clipped, since clipping makes painting more expensive. */
const STACKED_MARKS = /\p{M}[\p{M}\p{Cf}]/u;

interface Props {
  context: MessageContext;
  message: Message;
  startsRun: boolean;
  inGroup: boolean;
  /** Whether this is the user's latest text, which shows how many have read it. */
  isLatestSent: boolean;
  /** The words of the search that led to this message. */
  searched: string | undefined;
}

/** The row of one message bubble. It is stateless, and re-renders only when its props change. */
export function MessageRow({
  context,
  message,
  startsRun,
  inGroup,
  isLatestSent,
  searched,
}: Props): JSX.Element | null {
  const { chat, hovered, focused } = context;
  const { id, own, author, content, delivery } = message;
  const hasTools = useComputed(() => hovered.value === id || focused.value === id).value;
  const written = content.type === 'text' ? content : undefined;
  const { text = '', files, replyTo, forwarded, extensions } = written ?? {};
  const body =
    extensions &&
    UI_FEATURES.map(one => one.messageBody?.({ context, message, searched, isTabbable: hasTools })).find(Boolean);
  const hasReactions = !!message.reactions?.length;
  const hasMarks = message.edited !== undefined || message.disappears !== undefined;
  const isIndented = inGroup && !own;
  const showsAuthor = isIndented && startsRun;
  const spokenAuthor = startsRun && !showsAuthor ? (own ? t('message.you') : nameOf(author)) : undefined;
  const hasPhoto = !!files?.some(isVisual);
  const hasNotch = startsRun && (!hasPhoto || showsAuthor || replyTo !== undefined || forwarded);
  const meta = (
    <span class={hasMarks ? 'meta with-marks' : 'meta'}>
      {message.disappears !== undefined && <Icon name="timer" inline label={t('message.disappears')} />}
      {written && message.edited !== undefined && `${t('message.edited')} `}
      {clock(message.time)}
      {written && delivery && delivery.state !== 'failed' && <Ticks delivery={delivery} />}
    </span>
  );
  return (
    <li
      id={id}
      class={`message ${own ? 'own' : 'theirs'}${startsRun ? ' starts-run' : ''}${isIndented ? ' indented' : ''}`}
      tabIndex={-1}
    >
      {showsAuthor && <PersonFlag person={author} size={32} />}
      <div
        class={`bubble${hasNotch ? ' notched' : ''}${hasPhoto ? ' with-photo' : ''}${written && !text ? ' without-text' : ''}`}
        role={spokenAuthor ? 'group' : undefined}
        aria-label={spokenAuthor}
      >
        {showsAuthor && (
          <p class={`author ${colourOf(context.parley, author)}`}>
            <Name person={author} />
            <AdminBadge person={author} />
            {author.replaced && !author.deleted && !own && <small>{t('person.previous')}</small>}
          </p>
        )}
        {forwarded && (
          <p class="forwarded">
            <Icon name="forward" inline /> {t('message.forwarded')}
          </p>
        )}
        {replyTo && <RepliedTo context={context} reply={id} quote={replyTo} />}
        {files && <MessageFiles chat={chat} message={message} />}
        {content.type === 'deleted' ? (
          <p class="words clipped">
            <span class="text deleted">
              <Icon name="ban" inline /> {describeDeleted(content.admin, context.parley.me.peek()?.address)}
            </span>
            {meta}
          </p>
        ) : body ? (
          <>
            {body}
            {!hasReactions && <p class="words">{meta}</p>}
          </>
        ) : written && text ? (
          <p class={STACKED_MARKS.test(text) ? 'words clipped' : 'words'} dir="auto">
            <span class={!files && isOneEmoji(text.trim()) ? 'text lone-emoji' : 'text'}>
              {messageText(written, searched)}
            </span>
            {!hasReactions && meta}
          </p>
        ) : (
          !hasReactions && meta
        )}
        {hasReactions && (
          <Reactions context={context} message={message} isTabbable={hasTools}>
            {meta}
          </Reactions>
        )}
        {written?.keyboard &&
          UI_FEATURES.map(one => one.messageKeyboard?.({ context, message, searched, isTabbable: hasTools }))}
      </div>
      {hasTools && <Tools context={context} message={message} />}
      {content.type === 'deleted' && chat.can(message).restore && (
        <p class="message-note">
          <Button
            look="link"
            onClick={() => present(close => <RestoreMessage chat={chat} message={message} onClose={close} />)}
          >
            {t('restoreMessage')}
          </Button>
        </p>
      )}
      {written && !message.encrypted && (
        <p class="message-note warn">
          <Icon name="unlock" inline /> {t('message.plain')}
        </p>
      )}
      {delivery?.state === 'waiting' && delivery.reader && (
        <p class="message-note quiet" role="status">
          {t('message.waitsFor', { name: nameOf(delivery.reader) })}
        </p>
      )}
      {message.late && written && (
        <p class="message-note quiet">
          <Icon name="clock" inline /> {t('message.late')}
        </p>
      )}
      {inGroup && isLatestSent && <ReadCount context={context} message={message} isTabbable={hasTools} />}
      {delivery?.state === 'lost' && (
        <p class="message-note warn" role="status">
          {t('message.lost')}
        </p>
      )}
      {delivery?.state === 'failed' && <SendFailure chat={chat} message={message} problem={delivery.problem} />}
    </li>
  );
}

function ReadCount({
  context: { chat },
  message,
  isTabbable,
}: Pick<Props, 'context' | 'message'> & { isTabbable: boolean }): JSX.Element | null {
  const readers = chat.readersOf(message.id);
  if (!readers?.read.length) return null;
  return (
    <p class="message-note">
      <Button look="link" tabIndex={isTabbable ? 0 : -1} aria-haspopup="dialog" onClick={() => showInfo(chat, message)}>
        {describeReaders(readers)}
      </Button>
    </p>
  );
}

function RepliedTo({
  context: { parley, chat },
  reply,
  quote,
}: {
  context: MessageContext;
  reply: string;
  quote: Quoted;
}): JSX.Element {
  const { id, author, text, files } = quote;
  if (quote.unavailable)
    return (
      <Quote
        author={undefined}
        heading={null}
        text={t(quote.unavailable === 'deleted' ? 'message.deleted' : 'quote.unreadable')}
      />
    );
  const jump = (): void => void jumpToQuoted(chat, reply, id);
  if (!author) return <Quote author={undefined} heading={null} text={t('quote.show')} onClick={jump} />;
  const isOwn = author.address === parley.me.peek()?.address;
  return (
    <Quote
      author={isOwn ? undefined : author}
      heading={isOwn ? t('message.you') : <Name person={author} />}
      text={text || (files ? describeFiles(files) : '')}
      files={files}
      onClick={jump}
    />
  );
}

function Tools({ context, message }: Pick<Props, 'context' | 'message'>): JSX.Element {
  return (
    <span class="message-tools">
      {hasMouse && canReact(context, message) && (
        <IconButton
          icon="smile"
          label={t('reaction.add')}
          aria-haspopup="dialog"
          onClick={event => openReactionMenu(context, message, event.currentTarget.parentElement!)}
        />
      )}
      {hasMouse && message.content.type === 'text' && canReply(context) && (
        <IconButton icon="reply" label={t('message.reply')} onClick={() => reply(context, message)} />
      )}
      <IconButton
        icon="dots"
        label={t('message.menu')}
        aria-haspopup="dialog"
        onClick={event => openMessageMenu(context, message, event.currentTarget.parentElement!)}
      />
    </span>
  );
}
