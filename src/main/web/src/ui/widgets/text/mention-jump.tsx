import { useComputed } from '@preact/signals';
import type { JSX, RefObject } from 'preact';
import type { Chat } from '../../../model';
import { IconButton } from '../../components/button';
import { messageToFocus } from '../../shared/focus';
import { t } from '../../shared/texts';

/** Leads to the first unread message that mentions or answers the user. */
export function MentionJump({ chat, log }: { chat: Chat; log: RefObject<HTMLElement | null> }): JSX.Element | null {
  if (!useComputed(() => chat.conversation.value.mentioned).value) return null;
  const jump = async (): Promise<void> => {
    // Move the focus away from the button, which is about to be removed.
    log.current!.focus();
    messageToFocus.value = (await chat.showMention()) ?? '';
  };
  return <IconButton icon="at" look="main" label={t('mention.jump')} onClick={() => void jump()} />;
}
