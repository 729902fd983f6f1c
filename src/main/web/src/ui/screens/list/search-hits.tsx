import type { JSX } from 'preact';
import type { ListedGroup } from '../../../network';
import { ErrorMessage, useAction } from '../../components/action';
import { FlagOf } from '../../components/flag';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { describeGroup, enterGroup } from '../../widgets/club/listed-groups';

/** The section of the search results with groups that the user can join. */
export function GroupHits({ groups }: { groups: readonly ListedGroup[] }): JSX.Element {
  const parley = useParley();
  const { problem, run } = useAction();
  return (
    <>
      <h2 class="card-label">{t('search.groups')}</h2>
      <ul>
        {groups.map(group => (
          <li key={group.id}>
            <button
              type="button"
              class="chat-row search-hit"
              data-joins
              onClick={() => void run(() => enterGroup(parley, group))}
            >
              <FlagOf address={group.id} name={group.title} shape={group.kind} />
              <span class="chat-row-title">
                <bdi class="name">{group.title}</bdi>
              </span>
              <span class="chat-row-preview">
                <span class="preview-text">{describeGroup(group)}</span>
              </span>
            </button>
          </li>
        ))}
      </ul>
      <ErrorMessage of={problem} />
    </>
  );
}
