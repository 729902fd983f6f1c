import type { JSX } from 'preact';
import type { Conversation } from '../../../model';
import { ErrorMessage } from '../../components/action';
import { Confirm } from '../../components/confirm';
import { Icon } from '../../components/icon';
import { present } from '../../components/modal';
import { Page } from '../../components/page';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { RadioRow } from '../../components/switch';
import { showToast } from '../../components/toast';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { titleOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { bytes } from '../../shared/units';
import { useLoad } from '../../shared/use-load';
import { ChatFlag, TitleOf } from '../../widgets/people/person';
import { PageRow } from './page-rows';
import { QuotaRow } from './settings-card';

const BUDGETS = [100e6, 500e6, 2e9, 10e9];

export function StorageRow(): JSX.Element {
  const { files } = useParley();
  const total = useLoad(() => files.usage(), []).value?.total;
  return (
    <PageRow page="storage" icon="disk" label={t('storage')}>
      {!!total && bytes(total)}
    </PageRow>
  );
}

/** The storage page: shows the usage on this device and on the servers, and frees local space. */
export function Storage(): JSX.Element {
  const parley = useParley();
  const { files, conversations, archived, requests, hidden } = parley;
  const budget = parley.settings.value.fileBudget;
  const network = parley.network.value;
  const days = files.days.value;
  const { value: usage, problem, reload } = useLoad(() => files.usage(), [budget, days]);
  const chats = new Map(
    [conversations, archived, requests, hidden].flatMap(({ value }) => value).map(one => [one.id, one]),
  );
  const [shown, end] = usePaging(usage?.chats.filter(({ chat }) => chats.has(chat)) ?? []);
  const expiredIn = (chat?: Conversation): number =>
    usage!.chats.reduce((sum, one) => (!chat || one.chat === chat.id ? sum + one.expired : sum), 0);
  const clear = (size: number, chat?: Conversation): void =>
    present(close => (
      <Confirm
        title={chat ? t('storage.clearChat', { name: titleOf(chat) }) : t('storage.clearAll.title')}
        text={t(expiredIn(chat) > 0 ? 'storage.clear.removed' : 'storage.clear.text')}
        action={t('storage.clear', { size: bytes(size) })}
        danger
        onConfirm={async () => {
          await files.clear(chat?.id).finally(reload);
          showToast(t('storage.cleared'));
          // Move the focus to the heading, since the focused row is removed.
          requestAnimationFrame(() => document.querySelector<HTMLElement>('.main-pane h1')?.focus());
        }}
        onClose={close}
      >
        {expiredIn(chat) > 0 && (
          <p class="centered alarm">{t('storage.clear.lost', { size: bytes(expiredIn(chat)) })}</p>
        )}
      </Confirm>
    ));
  return (
    <Page title={t('storage')}>
      <Card label={t('storage.device')} hint={t('storage.budget.text')}>
        <Row icon="image" label={t('gallery')}>
          {usage && bytes(usage.total)}
        </Row>
        <Row
          icon="sliders"
          label={t('storage.budget')}
          arrow
          onClick={() => present(close => <BudgetSheet onClose={close} />)}
        >
          {bytes(budget)}
        </Row>
        {!!usage?.total && <Row icon="trash" label={t('storage.clearAll')} danger onClick={() => clear(usage.total)} />}
      </Card>
      <ErrorMessage of={problem} />
      {(days !== undefined || network) && (
        <Card label={t('storage.server')}>
          {days !== undefined && (
            <Row icon="clock" label={days < Infinity ? t('storage.days', { count: days }) : t('storage.forever')} />
          )}
          {!!network?.settings.messageDays && (
            <Row icon="chat" label={t('network.keeps', { count: network.settings.messageDays })} />
          )}
          {network && <QuotaRow network={network} />}
          {network && <PageRow page="files" icon="trash" label={t('storage.free')} />}
        </Card>
      )}
      {shown.length > 0 && (
        <Card label={t('storage.chats')}>
          {shown.map(({ chat: id, bytes: size }) => {
            const chat = chats.get(id)!;
            return (
              <Row
                key={id}
                picture={<ChatFlag chat={chat} size={36} />}
                label={
                  <span class="one-line">
                    <TitleOf chat={chat} />
                  </span>
                }
                onClick={() => clear(size, chat)}
              >
                {bytes(size)}
                <Icon name="trash" label={t('delete')} />
              </Row>
            );
          })}
          {end}
        </Card>
      )}
    </Page>
  );
}

function BudgetSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  return (
    <Sheet title={t('storage.budget')} text={t('storage.budget.text')} onClose={onClose}>
      <Card>
        {BUDGETS.map(fileBudget => (
          <RadioRow
            key={fileBudget}
            group="budget"
            label={bytes(fileBudget)}
            checked={fileBudget === parley.settings.value.fileBudget}
            onChange={() => parley.change({ fileBudget })}
          />
        ))}
      </Card>
    </Sheet>
  );
}
