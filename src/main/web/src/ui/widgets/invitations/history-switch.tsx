/** The setting "New members see earlier messages". */
import type { JSX } from 'preact';
import type { Conversation } from '../../../model';
import { Row } from '../../components/row';
import { SwitchRow } from '../../components/switch';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { t } from '../../shared/texts';

/** The labels of the history setting. They explain that newcomers get only the messages sent while it is on. */
const textsOf = (isOn: boolean) => ({ icon: 'history', label: t('history'), detail: isOn && t('history.on') }) as const;

/** All members see the setting of their group, and admins can change it. */
export function HistoryRow({ conversation: { id, role, history } }: { conversation: Conversation }): JSX.Element {
  const { groups } = useParley();
  if (role !== 'admin') return <Row {...textsOf(history)}>{t(history ? 'history.isOn' : 'timer.off')}</Row>;
  const change = (isOn: boolean): void =>
    void groups.setHistory(id, isOn).then(
      () => isOn && showToast(t('history.turnedOn')),
      error => showToast(describeProblem(problemOf(error))),
    );
  return <SwitchRow {...textsOf(history)} checked={history} onChange={change} />;
}
