import type { JSX } from 'preact';
import { Button } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { present } from '../../components/modal';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { Step } from './frame';

/** Shown if the browser cannot read the stored chats. That is often temporary, so deleting them is the last resort. */
export function Unreadable(): JSX.Element {
  const parley = useParley();
  const offerReset = (): void =>
    present(close => (
      <Confirm
        title={t('unreadable.reset')}
        text={t('unreadable.reset.text')}
        action={t('unreadable.reset.go')}
        danger
        onConfirm={() => parley.account.discardUnreadable()}
        onClose={close}
      />
    ));
  return (
    <Step
      icon="alert"
      title={t('unreadable.title')}
      text={t('unreadable.text')}
      footer={<Button onClick={offerReset}>{t('unreadable.reset')}</Button>}
    >
      <Button look="main" onClick={() => location.reload()}>
        {t('failed.reload')}
      </Button>
    </Step>
  );
}
