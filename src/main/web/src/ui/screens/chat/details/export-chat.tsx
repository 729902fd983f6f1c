import type { JSX } from 'preact';
import type { Conversation } from '../../../../model';
import { ErrorMessage, useAction } from '../../../components/action';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { useParley } from '../../../shared/context';
import { titleOf } from '../../../shared/person';
import { locale, t } from '../../../shared/texts';
import { download } from '../../../widgets/files/download';

export function ExportChat({ chat, onClose }: { chat: Conversation; onClose: () => void }): JSX.Element {
  const { chats } = useParley();
  const { busy, problem, run } = useAction();
  const page = (): Promise<Blob> =>
    chats.exportPage(chat.id, {
      title: titleOf(chat),
      locale: locale.value,
      unknown: t('person.unknown'),
      edited: t('message.edited'),
      forwarded: t('message.forwarded'),
      deleted: t('message.deleted'),
      reply: t('export.reply'),
    });
  const save = async (make: () => Promise<Blob>, name: string): Promise<void> => {
    if (await run(async () => download(await make(), name))) onClose();
  };
  return (
    <Sheet title={t('export')} text={t('export.text')} onClose={onClose}>
      <Card>
        <Row icon="file" label={t('export.page')} disabled={busy} onClick={() => void save(page, 'parley-chat.html')} />
        <Row
          icon="file"
          label={t('export.json')}
          disabled={busy}
          onClick={() => void save(() => chats.exportJson(chat.id), 'parley-chat.json')}
        />
      </Card>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
