import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Chat, MessageId } from '../../../model';
import { Icon } from '../../components/icon';
import { describeFiles } from '../../shared/describe-files';
import { t } from '../../shared/texts';
import { Quote } from '../../widgets/messages/quote';
import { jumpToQuoted } from '../../widgets/messages/quote-jump';
import { Name } from '../../widgets/people/person';

/** Shows one pinned message above the chat. A tap goes to it, and then the bar shows the next one. */
export function PinBar({ chat }: { chat: Chat }): JSX.Element | null {
  const pins = chat.features.pins.all.value;
  const [next, setNext] = useState<MessageId>();
  const index = Math.max(
    0,
    pins.findIndex(({ id }) => id === next),
  );
  if (!pins[index]) return null;
  const { id, author, text, files, hasExpired } = pins[index];
  const jump = async (): Promise<void> => {
    if (await jumpToQuoted(chat, undefined, id)) setNext(pins[index + 1]?.id);
  };
  const label = pins.length > 1 ? t('pin.oneOf', { number: index + 1, total: pins.length }) : t('pin.message');
  // The author's name comes first, where it is never truncated, since the author can edit a pinned text.
  const name = author && (author.isMe ? t('message.you') : <Name person={author} />);
  return (
    <div class="pin-bar">
      <Icon name="pin" />
      <Quote
        author={undefined}
        heading={
          name ? (
            <>
              {name} · {label}
            </>
          ) : (
            label
          )
        }
        text={author ? text || (files ? describeFiles(files) : '') : t('pin.load')}
        files={files}
        onClick={() => void jump()}
      />
      {hasExpired && <p>{t('pin.expired')}</p>}
    </div>
  );
}
