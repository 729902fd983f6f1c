import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useId } from 'preact/hooks';
import type { NodeState, Operator } from '../../../../operator';
import { copyText } from '../../../components/clipboard';
import { Icon } from '../../../components/icon';
import { Row } from '../../../components/row';
import { chatText } from '../../../shared/operator-texts';

export interface NodeProps {
  controls: Operator;
  state: NodeState;
}

export interface NodeSheetProps extends NodeProps {
  onClose: () => void;
}

interface CardProps {
  title: string;
  /** A compact button beside the title. */
  action?: ComponentChildren;
  children: ComponentChildren;
}

/** A card with its title inside. */
export function BoardCard({ title, action, children }: CardProps): JSX.Element {
  const id = useId();
  return (
    <section class="card board-card" aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
        {action}
      </header>
      {children}
    </section>
  );
}

/** A link to the documentation. It opens in a new tab, so that the node's state stays in sight. */
export function HelpLink({ path, children }: { path: string; children: ComponentChildren }): JSX.Element {
  return (
    <a href={path.replace(/^\//, '')} target="_blank" rel="noopener noreferrer">
      {children}
    </a>
  );
}

/** A row that shows an id or an address, and copies it when it is pressed. */
export function CopyRow({ label, text }: { label: string; text: string }): JSX.Element {
  return (
    <Row label={label} detail={<code dir="ltr">{text}</code>} onClick={() => void copyText(text)}>
      <Icon name="copy" label={chatText('words.copy')} />
    </Row>
  );
}

/** Gives the focus to the top sheet when the row that had it has left a list. */
export function useFocusInSheet(): void {
  useEffect(() => {
    const sheet = [...document.querySelectorAll<HTMLElement>('dialog[open]')].at(-1);
    if (document.activeElement === document.body) sheet?.focus();
  });
}
