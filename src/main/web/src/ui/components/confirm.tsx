import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useClickGuard } from '../shared/click-guard';
import { t } from '../shared/texts';
import { type Describe, ErrorMessage, useAction } from './action';
import { Button } from './button';
import { Field } from './field';
import { Sheet, type SheetProps } from './sheet';

interface Props extends SheetProps {
  /** The label of the button, which names the action. */
  action: string;
  /** A second button, below the main one. */
  alternative?: ComponentChildren;
  danger?: boolean;
  disabled?: boolean;
  /** The sheet closes when this succeeds, and shows the error when it fails. */
  onConfirm: () => Promise<unknown>;
  describeError?: Describe;
}

/** The confirmation sheet for an irreversible action. It ignores clicks during its first half second. */
export function Confirm({
  action,
  alternative,
  danger,
  disabled,
  onConfirm,
  describeError,
  children,
  ...sheet
}: Props): JSX.Element {
  const { busy, problem, run } = useAction();
  const clickable = useClickGuard();
  const confirm = async (): Promise<void> => {
    if (await run(onConfirm)) sheet.onClose();
  };
  return (
    <Sheet {...sheet}>
      {children}
      <ErrorMessage of={problem} describe={describeError} />
      <Button
        look={danger ? 'danger' : 'main'}
        disabled={disabled || busy || !clickable}
        onClick={() => void confirm()}
      >
        {action}
      </Button>
      {alternative}
      <Button onClick={sheet.onClose}>{t('cancel')}</Button>
    </Sheet>
  );
}

interface RenameProps extends SheetProps {
  label: string;
  name: string;
  /** Whether an empty name is allowed. */
  optional?: boolean;
  onRename: (name: string) => Promise<unknown>;
}

/** A sheet with one field for a name. */
export function Rename({ label, name, optional, onRename, ...sheet }: RenameProps): JSX.Element {
  const [typed, setTyped] = useState(name);
  const { busy, problem, run } = useAction();
  const next = typed.trim();
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (next === name || (await run(() => onRename(next)))) sheet.onClose();
  };
  return (
    <Sheet {...sheet}>
      <form class="stack" onSubmit={event => void submit(event)}>
        <Field label={label} required={!optional} autofocus maxLength={64} value={typed} onInput={setTyped} />
        <ErrorMessage of={problem} />
        <Button type="submit" look="main" disabled={busy || (!next && !optional)}>
          {t('save')}
        </Button>
      </form>
    </Sheet>
  );
}
