import type { ComponentChildren, JSX, TargetedMouseEvent, TargetedPointerEvent } from 'preact';
import { withoutSelectors } from '../../../../engine/protocol/conversation/emoji';
import type { Chat, Message, Reaction } from '../../../../model';
import { Icon } from '../../../components/icon';
import { lazy } from '../../../components/lazy';
import type { Anchor, QuickChoice } from '../../../components/menu';
import { present } from '../../../components/modal';
import { showToast } from '../../../components/toast';
import { describeProblem, someNames } from '../../../shared/descriptions';
import { problemOf, reportUnexpected } from '../../../shared/errors';
import { t } from '../../../shared/texts';
import { hasMouse } from '../../../shared/viewport';
import { pickEmoji } from '../../../widgets/emoji/pick-emoji';
import { canReact } from '../../../widgets/messages/read-only';
import { type MessageContext } from './message-actions';

const Reactors = lazy(async () => (await import('./reactors')).Reactors);

const QUICK = ['👍', '❤️', '😂', '😮', '😢', '🙏'];
/** The code point before that of the lightest skin tone. */
const BEFORE_TONES = 0x1f3fa;

const ownReaction = ({ reactions }: Message): string | undefined => reactions?.find(({ own }) => own)?.emoji;

function react(chat: Chat, { id }: Message, emoji: string): void {
  chat.react(id, emoji).catch(error => showToast(`${t('notSent.reaction')} ${describeProblem(problemOf(error))}`));
}

/** @param tapped the reaction that the sheet offers to add or remove */
export function showReactors(chat: Chat, message: Message, tapped?: Reaction): void {
  const action = tapped && {
    label: t(tapped.own ? 'reaction.takeBack' : 'reaction.join', { emoji: tapped.emoji }),
    run: () => react(chat, message, tapped.own ? '' : tapped.emoji),
  };
  present(close => <Reactors chat={chat} message={message} action={action} onClose={close} />);
}

/** The row of emoji above a message's menu. It always includes the user's own reaction, so that it can be removed. */
export function quickReactions(
  { parley, chat }: Pick<MessageContext, 'parley' | 'chat'>,
  message: Message,
  anchor: Anchor,
): QuickChoice[] {
  if (!canReact({ parley, chat }, message)) return [];
  const { skinTone } = parley.settings.value;
  const tone = skinTone > 0 ? String.fromCodePoint(BEFORE_TONES + skinTone) : '';
  const usual = QUICK.map(emoji => (/\p{Emoji_Modifier_Base}/u.test(emoji) ? emoji + tone : emoji));
  const own = ownReaction(message);
  const isOwn = (emoji: string): boolean => own !== undefined && withoutSelectors(emoji) === withoutSelectors(own);
  const offered = own && !usual.some(isOwn) ? [...usual.slice(0, -1), own] : usual;
  return [
    ...offered.map(emoji => ({
      content: emoji,
      checked: isOwn(emoji),
      select: () => react(chat, message, isOwn(emoji) ? '' : emoji),
    })),
    {
      content: <Icon name="add" />,
      label: t('reaction.more'),
      select: () => pickEmoji(anchor, emoji => !isOwn(emoji) && react(chat, message, emoji)),
    },
  ];
}

interface Props {
  context: MessageContext;
  message: Message;
  /** Whether these reactions are tab stops. Only those of one message are (roving tabindex). */
  isTabbable: boolean;
  /** The message's time, which is rendered on the same line as the reactions. */
  children: ComponentChildren;
}

export function Reactions({ context, message, isTabbable, children }: Props): JSX.Element {
  const { chat } = context;
  const toggle = ({ currentTarget }: TargetedMouseEvent<HTMLElement>, reaction: Reaction): void => {
    const { emoji, own, count } = reaction;
    if (!canReact(context, message)) return showReactors(chat, message);
    // Touch screens have no tooltip, so a tap shows who has reacted.
    if (!hasMouse) return showReactors(chat, message, reaction);
    // Move the focus away from the button, which is about to be removed.
    if (own && count === 1) currentTarget.closest('li')!.focus({ preventScroll: true });
    react(chat, message, own ? '' : emoji);
  };
  const addTooltip = ({ currentTarget, pointerType }: TargetedPointerEvent<HTMLElement>, { emoji }: Reaction): void => {
    if (pointerType !== 'mouse') return;
    chat.reactors(message.id).then(
      all => (currentTarget.title = someNames(all.filter(one => one.emoji === emoji).map(({ person }) => person))),
      error => {
        reportUnexpected(error);
        currentTarget.removeAttribute('title');
      },
    );
  };
  return (
    <div class="reactions" role="group" aria-label={t('reaction.list')}>
      {message.reactions!.map(reaction => (
        <button
          key={reaction.emoji}
          type="button"
          class="reaction"
          tabIndex={isTabbable ? 0 : -1}
          aria-pressed={reaction.own}
          aria-haspopup={hasMouse ? undefined : 'dialog'}
          onClick={event => toggle(event, reaction)}
          onPointerEnter={event => addTooltip(event, reaction)}
        >
          <span>{reaction.emoji}</span> <b>{reaction.count}</b>
        </button>
      ))}
      {children}
    </div>
  );
}
