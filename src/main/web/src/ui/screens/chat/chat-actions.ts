/** The actions on a whole chat, shared by the chat list, the chat's menu and its details. */
import type { Conversation, Parley, Time } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { type Anchor, type MenuItem, openMenu } from '../../components/menu';
import { showToast } from '../../components/toast';
import { currentTime } from '../../shared/environment';
import { startOver, route } from '../../shared/route';
import { t } from '../../shared/texts';
import { clock, date, isSameDay } from '../../shared/time';
import { discardDraftFiles, draftFiles, inChat } from '../../widgets/files/draft-files';
import { closeNotification } from '../../widgets/notifications/notify';

const HOUR = 3_600_000;

export function describeMute(until: Time): string {
  if (until === Infinity) return t('mute.muted');
  return t('mute.until', { time: isSameDay(until, currentTime()) ? clock(until) : `${date(until)}, ${clock(until)}` });
}

export const pinAction = ({ chats }: Parley, { id, pinned }: Conversation): MenuItem => ({
  icon: 'pin',
  label: t(pinned ? 'chat.unpin' : 'chat.pin'),
  select: () => chats.pin(id, !pinned),
});

/** Unmutes at once. To mute, it asks for how long, in a menu at `anchor`. */
export function muteAction({ chats }: Parley, { id, muted }: Conversation, anchor: Anchor): MenuItem {
  const duration = (label: string, hours: number): MenuItem => ({
    icon: hours === Infinity ? 'mute' : 'clock',
    label,
    select: () => {
      const until = currentTime() + hours * HOUR;
      chats.mute(id, until);
      showToast(describeMute(until), { undo: () => chats.mute(id, 0) });
    },
  });
  const askHowLong = (): void =>
    openMenu({
      title: t('mute.title'),
      showTitle: true,
      anchor,
      items: [
        duration(t('mute.hours', { count: 1 }), 1),
        duration(t('mute.hours', { count: 8 }), 8),
        duration(t('mute.day'), 24),
        duration(t('mute.week'), 7 * 24),
        duration(t('mute.always'), Infinity),
      ],
    });
  const unmute = (): void => {
    chats.mute(id, 0);
    showToast(t('mute.ended'));
  };
  return muted
    ? { icon: 'bell', label: t('mute.end'), select: unmute }
    : { icon: 'mute', label: t('mute'), select: askHowLong };
}

export const readAction = ({ chats }: Parley, chat: Conversation): MenuItem =>
  chat.unread > 0 || chat.markedUnread
    ? { icon: 'checks', label: t('list.markRead'), select: () => chats.markRead(chat.id) }
    : {
        icon: 'chat',
        label: t('list.markUnread'),
        select: () => {
          leave(chat);
          chats.markUnread(chat.id);
        },
      };

export const archiveAction = ({ chats }: Parley, chat: Conversation): MenuItem => ({
  icon: 'archive',
  label: t(chat.archived ? 'chat.unarchive' : 'chat.archive'),
  select: () => {
    const { id, archived, pinned } = chat;
    if (!archived) leave(chat);
    chats.archive(id, !archived);
    showToast(t(archived ? 'chat.unarchived' : 'chat.archived'), {
      undo: () => (pinned ? chats.pin(id, true) : chats.archive(id, archived)),
    });
  },
});

export const deleteAction = (parley: Parley, chat: Conversation): MenuItem => ({
  icon: 'trash',
  label: t('chat.delete'),
  danger: true,
  select: () => void deleteChat(parley, chat),
});

async function deleteChat(parley: Parley, chat: Conversation): Promise<void> {
  for (const feature of UI_FEATURES)
    if (feature.confirmChatDeletion && !(await feature.confirmChatDeletion(parley, chat))) return;
  leave(chat);
  void closeNotification(chat.id);
  const attached = inChat(draftFiles.peek(), chat.id);
  const deletion = parley.chats.delete(chat.id);
  showToast(t(chat.role ? 'chat.deletedGroup' : 'chat.deleted'), {
    undo: () => deletion.undo(),
    commit: () => {
      discardDraftFiles(attached);
      void deletion.commit();
    },
  });
}

/** Returns to the list if this chat is open. */
function leave({ id }: Conversation): void {
  const at = route.peek();
  if ('chat' in at && at.chat === id) startOver({ at: 'list' });
}
