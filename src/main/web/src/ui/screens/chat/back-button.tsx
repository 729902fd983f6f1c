import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { Badge } from '../../components/badge';
import { IconButton } from '../../components/button';
import { useParley } from '../../shared/context';
import { back } from '../../shared/route';
import { t } from '../../shared/texts';
import { wantsAttention } from '../../widgets/messages/unread-count';

/** On a phone the open chat covers the list, so Back counts the unread chats and the requests there. */
export function BackButton(): JSX.Element {
  const { colleagues, conversations, opened, requests } = useParley();
  const count = useComputed(() => {
    const others = [...conversations.value, ...requests.value].filter(({ id }) => id !== opened.value?.id);
    return others.filter(wantsAttention).length + colleagues.waiting.value.length;
  }).value;
  return (
    <div class="chat-back">
      <IconButton icon="back" label={t('back')} aria-describedby="back-count" onClick={back} />
      <span id="back-count">
        {count > 0 && <Badge label={t('back.unread', { count })}>{count > 9 ? '9+' : count}</Badge>}
      </span>
    </div>
  );
}
