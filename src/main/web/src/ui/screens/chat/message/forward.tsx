import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Chat, Message } from '../../../../model';
import { UI_FEATURES } from '../../../../registry/ui';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Sheet } from '../../../components/sheet';
import { CheckRow } from '../../../components/switch';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { describeFiles, isVisual } from '../../../shared/describe-files';
import { line } from '../../../shared/descriptions';
import { language, t } from '../../../shared/texts';
import { itemsOf } from '../../../widgets/files/file-state';
import { currentOf } from '../../../widgets/messages/current';
import { Quote } from '../../../widgets/messages/quote';
import { chatOf, keyOf, labelOf, type Recipient, Recipients, rowOf } from '../../../widgets/messages/recipients';
import { Still } from '../files/photo';

interface Props {
  chat: Chat;
  message: Message;
  /** The index of the one file to send, without the message's text. */
  only: number | undefined;
  onClose: () => void;
}

/** How many photos the preview shows. Its words count all of them. */
const PREVIEWED = 4;

/** Sends a copy of a message to the chats and people that the user selects. */
export function Forward({ chat, message, only, onClose }: Props): JSX.Element {
  const parley = useParley();
  const [chosen, setChosen] = useState<readonly Recipient[]>([]);
  const { busy, problem, run } = useAction();
  const titles = chosen.map(labelOf);

  const choose = (one: Recipient, isChosen: boolean): void =>
    setChosen(isChosen ? [...chosen, one] : chosen.filter(other => keyOf(other) !== keyOf(one)));
  const send = async (): Promise<void> => {
    const to = await Promise.all(chosen.map(one => chatOf(parley, one)));
    await chat.forward(message.id, to, only);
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
      <Copy chat={chat} message={message} only={only} />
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

/** Shows what will be sent, until the message is deleted or disappears. */
function Copy({ chat, message, only }: Omit<Props, 'onClose'>): JSX.Element | null {
  const current = currentOf(chat, message);
  if (current?.content.type !== 'text') return null;
  const items = itemsOf(current).filter(({ index }) => only === undefined || index === only);
  const photos = items.filter(({ file }) => isVisual(file)).slice(0, PREVIEWED);
  const heading = items.length > 0 && describeFiles(items.map(({ file }) => file));
  const text = only === undefined ? line({ ...current.content, files: undefined }, '', false) : '';
  return (
    <>
      <Quote author={undefined} heading={heading} text={text} />
      {photos.length > 0 && (
        <ul class="small-tiles">
          {photos.map(photo => (
            <li key={photo.index}>
              <div class="tile">
                <Still chat={chat} {...photo} />
              </div>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
