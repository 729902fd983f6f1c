import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { utf8 } from '../../../../engine/base/bytes';
import { MAX_DESCRIPTION_BYTES } from '../../../../engine/protocol/group-info';
import type { Chat } from '../../../../model';
import { Field } from '../../../components/field';
import { Form } from '../../../components/form';
import { present } from '../../../components/modal';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { useParley } from '../../../shared/context';
import { t } from '../../../shared/texts';
import { format, formattedText } from '../../../widgets/text/formatted-text';

function Words({ text }: { text: string }): JSX.Element {
  return (
    <p class="description text" dir="auto">
      {formattedText(format({ text, markdown: true }), Infinity, [])}
    </p>
  );
}

/** The group's description in its details, where admins can edit it. */
export function DescriptionCard({ chat }: { chat: Chat }): JSX.Element | null {
  const text = chat.description.value;
  const isAdmin = chat.conversation.value.role === 'admin';
  if (!text && !isAdmin) return null;
  const edit = (): void => present(close => <DescriptionSheet chat={chat} onClose={close} />);
  return (
    <Card>
      {text && <Words text={text} />}
      {isAdmin && <Row icon="edit" label={t(text ? 'description.edit' : 'description.write')} onClick={edit} />}
    </Card>
  );
}

/** The group's description in the chat, below the user's join notice, where a newcomer starts reading. */
export function Welcome({ text }: { text: string }): JSX.Element {
  return (
    <Card label={t('description.about')}>
      <Words text={text} />
    </Card>
  );
}

function DescriptionSheet({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const { groups } = useParley();
  const [text, setText] = useState(chat.description.peek());
  const excess = utf8(text.trim()).length - MAX_DESCRIPTION_BYTES;
  const save = async (): Promise<void> => {
    if (text.trim() !== chat.description.peek()) await groups.setDescription(chat.id, text.trim());
    onClose();
  };
  return (
    <Sheet title={t('description.title')} onClose={onClose}>
      <Form action={t('save')} disabled={excess > 0} input={text} onSubmit={save}>
        <Field label={t('description.about')} rows={5} value={text} onInput={setText} autofocus />
        <p class="error-message alarm" role="status">
          {excess > 0 && t('description.tooLong', { count: excess })}
        </p>
        <small class="inset">{t('description.warning')}</small>
      </Form>
    </Sheet>
  );
}
