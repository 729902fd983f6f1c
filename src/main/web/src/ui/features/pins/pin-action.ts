import { MAX_PINS } from '../../../engine/protocol/group-info';
import type { Message } from '../../../model';
import type { MenuItem } from '../../components/menu';
import { showToast } from '../../components/toast';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { t } from '../../shared/texts';
import { canReply } from '../../widgets/messages/read-only';
import type { FeatureContext } from '../feature';

/** The pin or unpin entry in a message's menu, for a group's admins. */
export function pinMessageAction(context: FeatureContext, message: Message): MenuItem | undefined {
  const { chat } = context;
  const isSent = !['waiting', 'sending', 'failed'].includes(message.delivery?.state ?? '');
  const isAdmin = chat.conversation.value.role === 'admin' && canReply(context);
  if (message.content.type !== 'text' || !isSent || !isAdmin) return undefined;
  const pins = chat.features.pins.all.value;
  const isPinned = pins.some(({ id }) => id === message.id);
  const explain = (): void => {
    if (pins.length === MAX_PINS) showToast(t('pin.replaced', { limit: MAX_PINS }));
    else if (!chat.conversation.peek().history) showToast(t('pin.notForNewcomers'));
  };
  return {
    icon: 'pin',
    label: t(isPinned ? 'chat.unpin' : 'chat.pin'),
    select: () =>
      void chat.features.pins.set(message.id, !isPinned).then(
        () => isPinned || explain(),
        error => showToast(describeProblem(problemOf(error))),
      ),
  };
}
