import type { ComponentChildren, JSX } from 'preact';
import { ErrorMessage, useAction } from '../shared/action';
import { Button } from './button';

interface Props {
  /** The label of the button, which names the action. */
  action: string;
  disabled?: boolean;
  /** The form shows the error when this fails. */
  onSubmit: () => Promise<unknown>;
  children?: ComponentChildren;
}

/** Fields above one filled button. The button keeps the focus while its action runs. */
export function Form({ action, disabled, onSubmit, children }: Props): JSX.Element {
  const { busy, problem, run } = useAction();
  return (
    <form
      class="stack"
      onSubmit={event => {
        event.preventDefault();
        void run(onSubmit);
      }}
    >
      {children}
      <ErrorMessage of={problem} />
      <Button type="submit" look="main" disabled={disabled} aria-disabled={busy}>
        {action}
      </Button>
    </form>
  );
}
