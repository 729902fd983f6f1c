/** The rows of the message log that are not message bubbles. */
import type { ComponentChildren, JSX, TargetedMouseEvent } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import type { Chat, Message, Period } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { Button } from '../../components/button';
import { Icon } from '../../components/icon';
import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';
import { Sheet } from '../../components/sheet';
import type { MessageLine } from '../../features/feature';
import { useParley } from '../../shared/context';
import { event, names, someNames } from '../../shared/descriptions';
import { pageEnvironment } from '../../shared/environment';
import { offers } from '../../shared/offers';
import { nameOf } from '../../shared/person';
import { ELEMENT, richText, splitAtValues, t } from '../../shared/texts';
import { date } from '../../shared/time';
import { isWritten, memberChangeOf, type Stretch } from './entries';
import type { MessageContext } from './message/message-actions';
import { SendFailure } from './message/send-failure';

const Welcome = lazy(async () => (await import('./details/description')).Welcome);

/** The notice at the top of a chat, which says who can read it. */
export function Beginning({ chat }: { chat: Chat }): JSX.Element | null {
  const { peer, encryption, listed } = chat.conversation.value;
  const network = useParley().network.value;
  if (encryption.state === 'unknown') return null;
  const members = listed && network ? t('log.listed') : t('log.onlyMembers');
  const isSecret = offers('secrecy');
  // The application is the only admin of its network, and must not be named twice.
  const pair = peer && (peer.admin && !isSecret ? t('encrypted') : t('log.onlyYou', { name: nameOf(peer) }));
  const readers = peer?.isMe ? t('self.hint') : (pair ?? members);
  return (
    <p class="log-end">
      <Icon name={isSecret ? 'lock' : 'eye'} inline /> {readers}
    </p>
  );
}

/** The maximum number of pages that one press of the button loads. */
const MAX_STEPS = 20;

/**
 * The button that loads more messages. It keeps loading while they are undecryptable, which would only change a count.
 */
export function ShowMore({ chat, direction }: { chat: Chat; direction: 'earlier' | 'later' }): JSX.Element {
  const isEarlier = direction === 'earlier';
  const load = async ({ currentTarget }: TargetedMouseEvent<HTMLElement>): Promise<void> => {
    // Move the focus away from the button, which is removed at the end of the chat.
    currentTarget.closest<HTMLElement>('.log')!.focus();
    for (let step = 0; step < MAX_STEPS; step++) {
      await (isEarlier ? chat.showEarlier() : chat.showLater());
      const hasMore = isEarlier ? chat.earlier.value === 'more' : chat.later.value;
      const written = chat.messages.value.filter(isWritten);
      if (!hasMore || written.at(isEarlier ? 0 : -1)?.content.type !== 'closed') return;
    }
  };
  return (
    <p class="log-end">
      <Button look="link" onClick={event => void load(event)}>
        {t(`log.${direction}`)}
      </Button>
    </p>
  );
}

/** Styles interpolated values, so that a title such as `x”. Ada made Eve an admin.` cannot spoof a notice. */
const withNamesSetApart = (text: string): ComponentChildren[] =>
  splitAtValues(text).map((part, index) => (index % 2 ? <bdi>{part}</bdi> : part));

export function EventLine({ context, message }: { context: MessageContext; message: Message }): JSX.Element {
  const { parley, chat } = context;
  const { content, delivery } = message;
  const me = parley.me.peek()?.address;
  const isUsersEntry =
    content.type === 'member' &&
    (content.change === 'joined' ? message.own : content.change === 'added' && content.whom?.address === me);
  return (
    <li id={message.id} class="event-line">
      <p>
        {(content.type === 'timer' || content.type === 'history') && (
          <>
            <Icon name={content.type} inline />{' '}
          </>
        )}
        {withNamesSetApart(event(content, nameOf(message.author), message.own, me))}
      </p>
      {isUsersEntry && chat.description.value && <Welcome text={chat.description.value} />}
      {delivery?.state === 'failed' && <SendFailure chat={chat} message={message} problem={delivery.problem} />}
    </li>
  );
}

/** The error boundary of one row, so that a message that cannot be rendered leaves the others on the screen. */
export function RowBoundary({ id, children }: { id: string; children: ComponentChildren }): JSX.Element {
  const [error] = useErrorBoundary(thrown => pageEnvironment.report(thrown));
  if (!error) return <>{children}</>;
  return (
    <li id={id} class="event-line">
      <p>{t('stretch.damaged', { count: 1, number: 1 })}</p>
    </li>
  );
}

const lineOf = (message: Message): MessageLine | undefined =>
  UI_FEATURES.find(one => one.messageLine?.matches(message))?.messageLine;

export const isFeatureLine = (message: Message): boolean => lineOf(message) !== undefined;

export function FeatureLine({ chat, message }: { chat: Chat; message: Message }): JSX.Element {
  const { Content } = lineOf(message)!;
  const { id, delivery } = message;
  return (
    <li id={id} class="event-line" tabIndex={-1}>
      <Content chat={chat} message={message} />
      {delivery?.state === 'failed' && <SendFailure chat={chat} message={message} problem={delivery.problem} />}
    </li>
  );
}

/** One line for a run of joins and leaves. It has no order, so it tells only the last change of each person. */
export function ComingsLine({ id, messages }: { id: string; messages: readonly Message[] }): JSX.Element {
  const latest = [...new Map(messages.map(message => [message.author.address, message])).values()];
  const sentence = (change: 'joined' | 'left' | 'lost_access'): ComponentChildren => {
    const people = latest.flatMap(({ author, content }) =>
      content.type === 'member' && content.change === change ? author : [],
    );
    const text = t(`comings.${change}`, { names: ELEMENT, count: people.length });
    return people.length > 0 && richText(text, <bdi>{someNames(people)}</bdi>);
  };
  return (
    <li id={id} class="event-line">
      <p>
        {sentence('joined')} {sentence('left')} {sentence('lost_access')}
      </p>
    </li>
  );
}

/** One line for the people whom somebody has added, or removed, one after the other. */
export function MembersLine({ id, messages }: { id: string; messages: readonly Message[] }): JSX.Element {
  const { author, own } = messages[0]!;
  const changes = messages.flatMap(message => memberChangeOf(message) ?? []);
  const whom = names(changes.map(one => one.whom));
  return (
    <li id={id} class="event-line">
      <p>{withNamesSetApart(t(`${own ? 'you' : 'they'}.${changes[0]!.change}`, { author: nameOf(author), whom }))}</p>
    </li>
  );
}

/** The placeholder for a message that a later one references, but that this device cannot fetch. */
export function MissingLine({ message: { id, author, own } }: { message: Message }): JSX.Element {
  const text = own ? t('missing.own') : t('missing.text', { name: nameOf(author) });
  return <ExplainedLine id={id} line={t('missing.line')} text={text} />;
}

/** A dashed line for a period whose messages had expired before this device could fetch them. */
export function ExpiredLine({ id, period: { from, to } }: { id: string; period: Period }): JSX.Element {
  const line = t('missing.period', { from: date(from), to: date(to) });
  return <ExplainedLine id={id} line={line} text={t('missing.period.text')} />;
}

function ExplainedLine({ id, line, text }: { id: string; line: string; text: string }): JSX.Element {
  const explain = (): void =>
    present(close => (
      <Sheet title={line} text={text} onClose={close}>
        <Button onClick={close}>{t('ok')}</Button>
      </Sheet>
    ));
  return (
    <li id={id} class="stretch-line">
      <div>
        {line}{' '}
        <Button look="link" aria-haspopup="dialog" onClick={explain}>
          {t('missing.why')}
        </Button>
      </div>
    </li>
  );
}

interface StretchProps {
  stretch: Stretch;
  /** Whether the run of undecryptable messages may continue beyond the loaded window. */
  isCutOff: boolean;
}

/** The placeholder for a run of undecryptable messages. */
export function StretchLine({ stretch: { key, reason, count }, isCutOff }: StretchProps): JSX.Element {
  return (
    <li id={key} class="stretch-line" tabIndex={-1}>
      <div>{t(`stretch.${reason}`, { count, number: isCutOff && count > 1 ? `${count}+` : count })}</div>
    </li>
  );
}
