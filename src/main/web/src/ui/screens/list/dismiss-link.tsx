import type { JSX, TargetedMouseEvent } from 'preact';
import { Button } from '../../components/button';

/** The button that takes a notice away. The focus moves to the list's heading, since the button goes too. */
export function DismissLink({ label, onDismiss }: { label: string; onDismiss: () => void }): JSX.Element {
  const dismiss = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    currentTarget.closest('.list')!.querySelector('h1')!.focus();
    onDismiss();
  };
  return (
    <Button look="link" onClick={dismiss}>
      {label}
    </Button>
  );
}
