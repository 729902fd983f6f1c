import type { JSX } from 'preact';
import { Button } from '../../components/button';
import { focusListHeading } from '../../shared/focus';

/** The button that takes a notice away. The focus moves to the list's heading, since the button goes too. */
export function DismissLink({ label, onDismiss }: { label: string; onDismiss: () => void }): JSX.Element {
  const dismiss = (): void => {
    focusListHeading();
    onDismiss();
  };
  return (
    <Button look="link" onClick={dismiss}>
      {label}
    </Button>
  );
}
