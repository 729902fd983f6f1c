import { type JSX, render } from 'preact';
import { useEffect, useState } from 'preact/hooks';

/**
 * Prints something in place of the page. It stays in the document, unseen, as long as the component does: the print
 * dialog takes the window's focus, and phones lay out the paper only after that.
 */
export function usePrint(): (content: JSX.Element) => void {
  const [paper] = useState(() => Object.assign(document.createElement('div'), { className: 'printout' }));
  useEffect(() => () => paper.remove(), []);
  return content => {
    render(content, document.body.appendChild(paper));
    window.print();
  };
}
