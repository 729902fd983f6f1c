import type { JSX } from 'preact';
import type { Shared } from '../../../../share-target';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { useClickGuard } from '../../../shared/click-guard';
import { useParley } from '../../../shared/context';
import { startOver } from '../../../shared/route';
import { t } from '../../../shared/texts';
import { bytes } from '../../../shared/units';
import { chatOf, type Recipient, Recipients, rowOf } from '../../../widgets/messages/recipients';
import { addressed, incoming } from './shared-content';

/** The length to which the shared text's preview is truncated, which is more than two lines can show. */
const PREVIEW_LENGTH = 300;

const close = (): void => void (incoming.value = undefined);

export function ShareSheet({ shared }: { shared: Shared | 'lost' }): JSX.Element {
  if (shared !== 'lost') return <Picker shared={shared} />;
  return (
    <Sheet title={t('share.lost')} text={t('share.lost.text')} onClose={close}>
      <Button onClick={close}>{t('close')}</Button>
    </Sheet>
  );
}

/** Asks into which chat's composer a share goes. It shows only names and sizes, so no file reaches a decoder yet. */
function Picker({ shared }: { shared: Shared }): JSX.Element {
  const parley = useParley();
  const { text, files } = shared;
  const { problem, run } = useAction();
  const clickable = useClickGuard();
  const choose = async (recipient: Recipient): Promise<void> => {
    const chat = await chatOf(parley, recipient);
    addressed.value = { chat, shared };
    close();
    startOver({ at: 'chat', chat });
  };
  return (
    <Sheet title={t('share.title')} text={t('share.text')} onClose={close}>
      <Card>
        {text && <Row icon="chat" label={<bdi class="shared-content">{text.slice(0, PREVIEW_LENGTH)}</bdi>} />}
        {files.length > 0 && (
          <Row
            icon="attach"
            label={
              <bdi class="shared-content">
                {(files.length === 1 && files[0]!.name.slice(0, PREVIEW_LENGTH)) ||
                  t('files.document', { count: files.length })}
              </bdi>
            }
            detail={bytes(files.reduce((sum, { size }) => sum + size, 0))}
          />
        )}
      </Card>
      <ErrorMessage of={problem} />
      <Recipients
        row={one => <Row {...rowOf(one)} disabled={!clickable} onClick={() => void run(() => choose(one))} />}
      />
    </Sheet>
  );
}
