import type { JSX } from 'preact';
import { Button } from '../../components/button';
import { useParley } from '../../shared/context';
import { completedLeave } from '../../shared/membership';
import { t } from '../../shared/texts';
import { Step } from './frame';

export function LoggedOut(): JSX.Element {
  const move = useParley().devices.move.value;
  if (move?.step === 'ready')
    return <Step icon="check" title={t('move.done')} text={t('move.done.text', { other: new URL(move.to).host })} />;
  if (completedLeave.value) {
    const text = t(completedLeave.value.deletesData ? 'leaveClub.delete.done' : 'leaveClub.done');
    return <Step icon="check" title={t('loggedOut.title')} text={text} />;
  }
  return (
    <Step icon="check" title={t('loggedOut.title')} text={t('loggedOut.text')}>
      <Button onClick={() => location.reload()}>{t('loggedOut.again')}</Button>
    </Step>
  );
}
