import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Icon } from '../../components/icon';
import { t } from '../../shared/texts';

const EVENTS = ['dragenter', 'dragover', 'dragleave', 'drop'] as const;

/** Takes files that are dropped anywhere on the page, and says so while they are dragged over it. */
export function DropTarget({ onDrop }: { onDrop: (files: FileList) => void }): JSX.Element | null {
  const [isShown, setShown] = useState(false);
  const latest = useRef(onDrop);
  latest.current = onDrop;
  useLayoutEffect(() => {
    // Browsers fire `dragenter` for the next element before `dragleave` for the previous one.
    let entered: EventTarget | null = null;
    const follow = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      // Prevent the browser from navigating to the dropped file.
      event.preventDefault();
      if (event.type === 'drop') latest.current(event.dataTransfer.files);
      if (event.type === 'dragenter' || event.type === 'dragover') entered = event.target;
      else if (event.type === 'drop' || event.target === entered) entered = null;
      setShown(entered !== null);
    };
    const listeners = new AbortController();
    for (const type of EVENTS) addEventListener(type, follow, { signal: listeners.signal });
    return () => listeners.abort();
  }, []);
  if (!isShown) return null;
  return (
    <div class="drop-target centered">
      <Icon name="attach" />
      <p>{t('file.drop')}</p>
    </div>
  );
}
