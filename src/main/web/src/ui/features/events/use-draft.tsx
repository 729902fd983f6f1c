import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { UserFeatures } from '../../../model';
import { Button } from '../../components/button';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';

/** The fields that the user has changed, by form. They are only in memory, and go when the account is locked. */
const drafts = new WeakMap<UserFeatures, Map<string, object>>();

interface Draft<T> {
  readonly values: T;
  readonly change: (fields: Partial<T>) => void;
  readonly discard: () => void;
  /** Shown while the form has what was typed before it was opened. */
  readonly discardButton: JSX.Element | false;
}

/** The state of a form, which outlasts a tap beside its sheet. Fields that the user has not changed follow `initial`. */
export function useDraft<T extends object>(key: string, initial: T): Draft<T> {
  const { features } = useParley();
  const all = drafts.get(features) ?? new Map<string, object>();
  drafts.set(features, all);
  const [typed, setTyped] = useState(all.get(key));
  const [isRestored, setRestored] = useState(typed !== undefined);
  const discard = (): void => {
    all.delete(key);
    setTyped(undefined);
    setRestored(false);
  };
  return {
    values: { ...initial, ...typed },
    change: fields => setTyped(all.set(key, { ...all.get(key), ...fields }).get(key)),
    discard,
    discardButton: isRestored && (
      <Button look="soft" onClick={discard}>
        {t('event.discardDraft')}
      </Button>
    ),
  };
}
