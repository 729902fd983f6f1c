import { callStateOf } from '../../../engine/features/calls/call-state';
import { callFormat, labelOf } from '../../../engine/features/calls/format';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import type { NotificationFormat } from '../../widgets/notifications/feature';

/** Words the notification of a call in a dialog. In a group, an invitation notifies like any text. */
export const callNotification: NotificationFormat = ({ chat, message: { content, author, time, responses } }, now) => {
  const invitation = chat.peer && content.type === 'text' && callFormat.decode(content);
  if (!invitation) return undefined;
  const { status } = callStateOf({ invitation, caller: author.address, time, responses, isDialog: true }, now);
  if (status === 'ringing') return { body: t('call.isCalling', { name: nameOf(author) }) };
  if (status === 'missed') return { body: t('call.missed') };
  return { body: t(labelOf(invitation.isVideo)), isSilent: true };
};
