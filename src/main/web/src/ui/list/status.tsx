import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Connection, Me, Problem } from '../../model';
import { useParley } from '../shared/context';
import { lazy } from '../shared/lazy';
import { type Key, t } from '../shared/texts';
import { describeProblem } from '../shared/descriptions';

const RenewKeys = lazy(async () => (await import('../settings/renew-keys')).RenewKeys);
const SaveCopy = lazy(async () => (await import('../settings/save-copy')).SaveCopy);

const REASONS: Record<NonNullable<Me['copyDue']>, Key> = { answered: 'copy.due', may_forget: 'copy.mayForget' };

function state({ state: now, catchingUp, nodes }: Connection): string {
  if (now === 'offline') return t('connection.offline');
  if (now === 'connecting') return t('connection.connecting');
  if (catchingUp) return t('connection.catchingUp');
  return nodes > 1 ? t('connection.live', { count: nodes }) : t('connection.alone');
}

/** The footer of the list: problems, the backup reminder and the connection status. */
export function Status(): JSX.Element {
  const parley = useParley();
  const connection = parley.connection.value;
  const me = parley.me.value;
  const update = parley.update.value;
  const [saving, setSaving] = useState(false);
  return (
    <footer>
      {parley.problems.value.map(problem => (
        <Notice key={problem.code} problem={problem} />
      ))}
      {update && (
        <div class="notice">
          <p>{t('update')}</p>
          <button type="button" onClick={update}>
            {t('update.load')}
          </button>
        </div>
      )}
      {me?.copyDue && (
        <div class="notice">
          <p>{t(REASONS[me.copyDue])}</p>
          <button type="button" onClick={() => setSaving(true)}>
            {t('copy.keep')}
          </button>
        </div>
      )}
      {saving && <SaveCopy onClose={() => setSaving(false)} />}
      <p class={`connection ${connection.catchingUp ? 'connecting' : connection.state}`} role="status">
        {state(connection)}
      </p>
    </footer>
  );
}

/** A problem that concerns the whole page, with a button if the user can fix it. */
function Notice({ problem }: { problem: Problem }): JSX.Element {
  const [renewing, setRenewing] = useState(false);
  const isAboutKeys = problem.code === 'keys_replaced' || problem.code === 'keys_unknown';
  return (
    <div class="notice alarm">
      <p role="alert">{describeProblem(problem)}</p>
      {isAboutKeys && (
        <button type="button" onClick={() => setRenewing(true)}>
          {t('renew')}
        </button>
      )}
      {renewing && <RenewKeys onClose={() => setRenewing(false)} />}
    </div>
  );
}
