import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ErrorMessage, useAction } from './action';
import { Button } from './button';

interface Props {
  /** The label of the button, which names the action. */
  action: string;
  disabled?: boolean;
  /** What the user has entered. An error goes away when this changes. */
  input?: string;
  /** A way out of the error, shown below it. */
  remedy?: ComponentChildren;
  /** The form shows the error when this fails. */
  onSubmit: () => Promise<unknown>;
  children?: ComponentChildren;
}

/** Fields above one filled button. The button keeps the focus while its action runs. */
export function Form({ action, disabled, input, remedy, onSubmit, children }: Props): JSX.Element {
  const { busy, problem, run } = useAction();
  const [submitted, setSubmitted] = useState(input);
  return (
    <form
      class="stack"
      onSubmit={event => {
        event.preventDefault();
        setSubmitted(input);
        void run(onSubmit);
      }}
    >
      {children}
      <ErrorMessage of={input === submitted ? problem : null} />
      {remedy}
      <Button type="submit" look="main" disabled={disabled} aria-disabled={busy}>
        {action}
      </Button>
    </form>
  );
}
