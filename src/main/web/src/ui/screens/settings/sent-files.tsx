import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { SentFiles } from '../../../model';
import { ErrorMessage } from '../../components/action';
import { Confirm } from '../../components/confirm';
import { Icon } from '../../components/icon';
import { present } from '../../components/modal';
import { Page } from '../../components/page';
import { Card, Row } from '../../components/row';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { describeFiles } from '../../shared/describe-files';
import { titleOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { brief } from '../../shared/time';
import { bytes } from '../../shared/units';
import { useLoad } from '../../shared/use-load';
import { iconOf } from '../../widgets/files/file-icon';
import { QuotaRow } from './settings-card';

/** The files that the user has sent, the largest first. Deleting them frees the quota. */
export function SentFilesPage(): JSX.Element {
  const parley = useParley();
  const network = parley.network.value;
  const { value: all, problem } = useLoad(() => parley.files.sent(), []);
  const [deleted, setDeleted] = useState<readonly SentFiles[]>([]);
  const [shown, end] = usePaging(all?.filter(one => !deleted.includes(one)) ?? []);
  const ask = (sent: SentFiles): void =>
    present(close => (
      <Confirm
        title={t('deleteMessage.title')}
        text={t('deleteMessage.server')}
        action={t('deleteMessage.action')}
        danger
        onConfirm={async () => {
          await sent.delete();
          setDeleted(others => [...others, sent]);
          // Move the focus to the heading, since the focused row is removed.
          requestAnimationFrame(() => document.querySelector<HTMLElement>('.main-pane h1')?.focus());
        }}
        onClose={close}
      >
        <Card>
          <SentRow sent={sent} />
        </Card>
      </Confirm>
    ));
  return (
    <Page title={t('storage.free')}>
      {network && (
        <Card>
          <QuotaRow network={network} />
        </Card>
      )}
      <ErrorMessage of={problem} />
      {shown.length > 0 ? (
        <Card label={t('storage.sent')}>
          {shown.map(sent => (
            <SentRow key={sent.id} sent={sent} onDelete={() => ask(sent)} />
          ))}
          {end}
        </Card>
      ) : (
        <p class="quiet centered" role="status">
          {!problem && t(all ? 'storage.sent.none' : 'storage.sent.loading')}
        </p>
      )}
    </Page>
  );
}

function SentRow({ sent, onDelete }: { sent: SentFiles; onDelete?: () => void }): JSX.Element {
  const { files, size, chat, time } = sent;
  return (
    <Row
      icon={iconOf(files)}
      label={<bdi class="one-line">{(files.length === 1 && files[0]!.name) || describeFiles(files)}</bdi>}
      detail={
        <>
          <bdi>{bytes(size)}</bdi> · <bdi>{titleOf(chat)}</bdi> · <bdi>{brief(time)}</bdi>
        </>
      }
      onClick={onDelete}
    >
      {onDelete && <Icon name="trash" label={t('delete')} />}
    </Row>
  );
}
