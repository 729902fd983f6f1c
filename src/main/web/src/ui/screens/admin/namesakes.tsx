import type { JSX } from 'preact';
import type { Network } from '../../../network';
import { Button } from '../../components/button';
import { PersonFlag } from '../../components/flag';
import { Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { chatText, t } from '../../shared/operator-texts';
import { nameOf } from '../../shared/person';
import { date } from '../../shared/time';
import { useLoad } from '../../shared/use-load';
import { Name } from '../../widgets/people/person';
import { changes } from './changes';
import { askToRemovePerson } from './remove';
import { BoardCard } from './server/board';

/** Lists people with the same name. Often they are one person who has joined again instead of signing in. */
export function Namesakes({ network }: { network: Network }): JSX.Element | null {
  const { colleagues, me } = useParley();
  const { value: namesakes } = useLoad(() => colleagues.namesakes(), [network.people, changes.value]);
  if (!namesakes?.length) return null;
  return (
    <BoardCard title={t('namesakes.title')}>
      <small class="board-note">{t('namesakes.text')}</small>
      {namesakes.map(({ person, since, active }) => (
        <Row
          key={person.address}
          picture={<PersonFlag person={person} size={36} />}
          label={<Name person={person} />}
          detail={t('namesakes.times', { joined: date(since), active: date(active) })}
        >
          {person.address !== me.value?.address && (
            <Button
              look="destructive"
              compact
              aria-label={t('namesakes.removeName', { name: nameOf(person) })}
              onClick={() => askToRemovePerson(person)}
            >
              {chatText('member.remove')}
            </Button>
          )}
        </Row>
      ))}
    </BoardCard>
  );
}
