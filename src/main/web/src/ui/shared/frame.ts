/** What differs when an application shows the page in a frame. Only pages of the same origin can do that. */

export const isFramed = window.top !== window;

/** Whether a window has the keyboard whenever its tab has it. */
function isActive({ frameElement, parent }: Window): boolean {
  if (!frameElement) return true;
  return (frameElement.getRootNode() as Document | ShadowRoot).activeElement === frameElement && isActive(parent);
}

/**
 * Lets the page move the focus only while its frame has the focus, which it gets by a click or by Tab. The rule is
 * built into the DOM's methods, so that no caller can take the keyboard from the host's page.
 */
export function confineFocus(): void {
  if (!isFramed) return;
  const { focus } = HTMLElement.prototype;
  HTMLElement.prototype.focus = function (options) {
    if (isActive(window)) focus.call(this, options);
  };
  // A dialog moves the focus when it opens and when it closes, but not to an inert element.
  for (const name of ['show', 'showModal', 'close'] as const) {
    const method = HTMLDialogElement.prototype[name];
    HTMLDialogElement.prototype[name] = function (...args: []) {
      const inert = isActive(window) ? [] : [document.body, this];
      for (const element of inert) element.inert = true;
      try {
        method.apply(this, args);
      } finally {
        for (const element of inert) element.inert = false;
      }
    };
  }
  // A click does not focus the frame if the default action of its press was prevented.
  addEventListener('click', ({ isTrusted }) => isTrusted && !isActive(window) && window.focus(), { capture: true });
}
