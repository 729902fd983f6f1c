import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Chat, Message } from '../../../../model';
import { Confirm } from '../../../components/confirm';
import { Card, Row } from '../../../components/row';
import { CheckRow } from '../../../components/switch';
import { t } from '../../../shared/texts';
import { useLoad } from '../../../shared/use-load';

const MAX_QUOTED = 300;

interface Props {
  chat: Chat;
  message: Message;
  onClose: () => void;
}

/** Shows an admin what a former admin has deleted, before she brings it back for everybody. */
export function RestoreMessage({ chat, message, onClose }: Props): JSX.Element {
  const { text = '', others = 0 } = useLoad(() => chat.restorable(message.id), []).value ?? {};
  const [withOthers, setWithOthers] = useState(false);
  return (
    <Confirm
      title={t('restoreMessage.title')}
      text={t('restoreMessage.text')}
      action={t('restoreMessage')}
      onConfirm={() => chat.restore(message.id, withOthers)}
      onClose={onClose}
    >
      {text && (
        <Card>
          <Row label={<bdi class="clipped">{text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text}</bdi>} />
        </Card>
      )}
      {others > 0 && (
        <Card>
          <CheckRow
            label={t('restoreMessage.others', { number: others })}
            checked={withOthers}
            onChange={setWithOthers}
          />
        </Card>
      )}
    </Confirm>
  );
}
