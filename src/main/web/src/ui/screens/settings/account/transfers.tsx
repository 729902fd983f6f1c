import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { HistoryTransfer, Move } from '../../../../model';
import { Button } from '../../../components/button';
import { Confirm } from '../../../components/confirm';
import { present } from '../../../components/modal';
import { Strip } from '../../../components/strip';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { t } from '../../../shared/texts';

/** Shows the progress or failure of history transfers. */
export function Transfers(): JSX.Element {
  const { devices } = useParley();
  const move = devices.move.value;
  return (
    <>
      {devices.transfers.value.map(one =>
        !one.outcome ? (
          <Progress key={one.id} {...one} />
        ) : one.id === move?.id ? (
          <EndOfMove {...move} />
        ) : (
          <Outcome key={one.id} {...one} />
        ),
      )}
    </>
  );
}

function Progress({ id, role, share }: HistoryTransfer): JSX.Element {
  const { devices } = useParley();
  const title = t(role === 'old' ? 'transfer.sending' : 'transfer.receiving');
  const stop = (): void =>
    present(close => (
      <Confirm
        title={t('transfer.stop.title')}
        text={t('transfer.stop.text')}
        action={t('transfer.stop')}
        danger
        onConfirm={() => devices.endTransfer(id)}
        onClose={close}
      />
    ));
  return (
    <div class="fetch-progress">
      <b>{title}</b>
      <small>{t('transfer.hint')}</small>
      <progress aria-label={title} value={share} />
      <Button look="link" onClick={stop}>
        {t('transfer.stop')}
      </Button>
    </div>
  );
}

/** Explains why this client has not deleted its data, although the move's destination has the history. */
function EndOfMove({ id, to, step }: Move): JSX.Element | null {
  const { account, devices } = useParley();
  if (step === 'copying') return null;
  const other = new URL(to).host;
  const finish = (): void =>
    present(close => (
      <Confirm
        title={t('move.finish')}
        text={t('move.finish.text', { other })}
        action={t('logOut.go')}
        danger
        onConfirm={() => account.remove()}
        onClose={close}
      />
    ));
  const actions = (
    <>
      <Button look="link" onClick={() => void devices.endTransfer(id)}>
        {t('cancel')}
      </Button>
      {step === 'ready' && (
        <Button look="link" onClick={finish}>
          {t('move.finish')}
        </Button>
      )}
    </>
  );
  return (
    <Strip urgent actions={actions}>
      <b>{t('move.copied', { other })}</b> {step !== 'ready' && t(`move.${step}`)}
    </Strip>
  );
}

function Outcome({ id, outcome }: HistoryTransfer): JSX.Element | null {
  const { devices } = useParley();
  const dismiss = (): void => void devices.endTransfer(id);
  useEffect(() => {
    if (outcome !== 'done') return;
    showToast(t('transfer.done'));
    dismiss();
  }, []);
  if (outcome === 'done') return null;
  const actions = (
    <Button look="link" onClick={dismiss}>
      {t('ok')}
    </Button>
  );
  return (
    <Strip urgent actions={actions}>
      <b>{t('transfer.failed')}</b> {t(`transfer.${outcome!}`)} {t('transfer.remedy')}
    </Strip>
  );
}
