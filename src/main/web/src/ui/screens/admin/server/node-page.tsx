import type { JSX } from 'preact';
import type { Time } from '../../../../model';
import { useParley } from '../../../shared/context';
import { LargestAuthors } from './authors';
import type { NodeProps } from './board';
import { Join } from './join';
import { Nodes } from './nodes';
import { Problems, Survival } from './problems';
import { Summary } from './summary';
import { Tools } from './tools';

/** The operator's page, with the most important information first. */
export function NodePage({ controls, state, silentSince }: NodeProps & { silentSince?: Time }): JSX.Element {
  // A node joins a private network by an admin's link.
  const isPrivate = useParley().access.value === 'private';
  return (
    <div class="board">
      <Summary state={state} silentSince={silentSince} />
      <div class="stack">
        <Problems problems={state.problems} />
        <Nodes controls={controls} state={state} />
        {!isPrivate && <LargestAuthors controls={controls} state={state} />}
        {!isPrivate && <Join addresses={state.join} />}
      </div>
      <div class="stack">
        <Survival facts={state.survival} />
        <Tools controls={controls} state={state} />
      </div>
    </div>
  );
}
