import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Network } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { PersonFlag } from '../../components/flag';
import { Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { chatText, t } from '../../shared/operator-texts';
import { useLoad } from '../../shared/use-load';
import { isNearlyFull } from '../../widgets/club/storage';
import { Name } from '../../widgets/people/person';
import { changes } from './changes';
import { BoardCard } from './server/board';
import { bytes } from './server/figures';

const FIRST = 5;
const STEP = 100;

/** Lists the members who store the most. */
export function StorageByPerson({ network }: { network: Network }): JSX.Element {
  const { colleagues } = useParley();
  const [limit, setLimit] = useState(FIRST);
  const { value, problem } = useLoad(
    () => colleagues.find({ order: 'stored', limit }),
    [limit, network.people, changes.value],
  );
  const { quota } = network.settings;
  return (
    <BoardCard title={t('authors.title')}>
      {value?.colleagues.map(({ person, stored = 0 }) => (
        <Row
          key={person.address}
          picture={<PersonFlag person={person} size={36} />}
          label={<Name person={person} />}
          detail={
            !person.admin && isNearlyFull(stored, quota) ? (
              <span class="warn">{chatText('network.storageOf', { used: bytes(stored), limit: bytes(quota) })}</span>
            ) : (
              bytes(stored)
            )
          }
        />
      ))}
      {problem && (
        <div class="board-text">
          <ErrorMessage of={problem} />
        </div>
      )}
      {value && value.total > limit && (
        <Row label={<span class="link">{chatText('member.more')}</span>} onClick={() => setLimit(limit + STEP)} />
      )}
    </BoardCard>
  );
}
