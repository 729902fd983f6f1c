import type { JSX } from 'preact';
import type { ListedGroup } from '../../../network';
import { FlagOf } from '../../components/flag';
import { Card, Row } from '../../components/row';
import { showToast } from '../../components/toast';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { t } from '../../shared/texts';
import { describeGroup, enterGroup } from './listed-groups';

/** Listed groups. A tap joins one and opens it. */
export function GroupCard({ groups }: { groups: readonly ListedGroup[] }): JSX.Element {
  const parley = useParley();
  const [shown, end] = usePaging(groups);
  // Report a failure in a toast, since a message at the end of a long list would not be seen.
  const enter = (group: ListedGroup): void =>
    void enterGroup(parley, group).catch(error => showToast(describeProblem(problemOf(error))));
  return (
    <Card>
      {shown.map(group => (
        <Row
          key={group.id}
          picture={<FlagOf address={group.id} name={group.title} shape={group.kind} size={36} />}
          label={<bdi class="name">{group.title}</bdi>}
          detail={describeGroup(group)}
          onClick={() => enter(group)}
        >
          {group.state === 'member' || group.state === 'banned' ? (
            t(`listed.${group.state}`)
          ) : (
            <span class="link">{t('join')}</span>
          )}
        </Row>
      ))}
      {end}
    </Card>
  );
}
