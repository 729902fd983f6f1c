import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Chat, Message } from '../../../../model';
import { UI_FEATURES } from '../../../../registry/ui';
import { Button } from '../../../components/button';
import { Sheet } from '../../../components/sheet';
import { CheckRow } from '../../../components/switch';
import { showToast } from '../../../components/toast';
import { ErrorMessage, useAction } from '../../../shared/action';
import { useParley } from '../../../shared/context';
import { language, t } from '../../../shared/texts';
import { chatOf, keyOf, labelOf, type Recipient, Recipients, rowOf } from '../../../widgets/messages/recipients';

/** Sends a copy of a message to the chats and people that the user selects. */
export function Forward({
  chat,
  message,
  onClose,
}: {
  chat: Chat;
  message: Message;
  onClose: () => void;
}): JSX.Element {
  const parley = useParley();
  const [chosen, setChosen] = useState<readonly Recipient[]>([]);
  const { busy, problem, run } = useAction();
  const titles = chosen.map(labelOf);

  const choose = (one: Recipient, isChosen: boolean): void =>
    setChosen(isChosen ? [...chosen, one] : chosen.filter(other => keyOf(other) !== keyOf(one)));
  const send = async (): Promise<void> => {
    const to = await Promise.all(chosen.map(one => chatOf(parley, one)));
    await chat.forward(message.id, to);
    onClose();
    showToast(
      chosen.length > 1 ? t('forward.doneCount', { count: chosen.length }) : t('forward.done', { name: titles[0]! }),
    );
  };
  return (
    <Sheet
      title={t('forward.title')}
      text={UI_FEATURES.map(one => one.forwardNotice?.(message)).find(Boolean)}
      onClose={onClose}
    >
      <Recipients
        row={one => (
          <CheckRow
            {...rowOf(one)}
            checked={chosen.some(other => keyOf(other) === keyOf(one))}
            onChange={isChosen => choose(one, isChosen)}
          />
        )}
      />
      <div class="sheet-footer stack">
        {/* The search may hide chosen chats. */}
        {chosen.length > 0 && (
          <small class="truncated">
            {t('forward.to', { names: new Intl.ListFormat(language.value).format(titles) })}
          </small>
        )}
        <ErrorMessage of={problem} />
        <Button look="main" disabled={chosen.length === 0} aria-disabled={busy} onClick={() => void run(send)}>
          {chosen.length > 1 ? t('forward.count', { count: chosen.length }) : t('message.forward')}
        </Button>
      </div>
    </Sheet>
  );
}
