import { signal } from '@preact/signals';
import type { ComponentType, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { reportUnexpected } from '../shared/errors';
import { t } from '../shared/texts';
import { Strip } from './strip';

interface Lazy<Props> {
  (props: Props): JSX.Element | null;
  /** Loads the script ahead, so that the first render shows the component. */
  preload(): Promise<void>;
}

/**
 * A component whose script is loaded when it is shown for the first time.
 * @param placeholder returns what is shown until then
 */
export function lazy<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  placeholder?: (props: Props) => JSX.Element,
): Lazy<Props> {
  const loaded = signal<ComponentType<Props> | null>(null);
  const preload = async (): Promise<void> => void (loaded.value = await load());
  function LazyComponent(props: Props): JSX.Element | null {
    const [failed, setFailed] = useState(false);
    useEffect(() => {
      if (loaded.peek()) return;
      preload().catch(error => {
        reportUnexpected(error);
        setFailed(true);
      });
    }, []);
    const Component = loaded.value;
    if (Component) return <Component {...props} />;
    return failed ? <Strip urgent>{t('load.failed')}</Strip> : (placeholder?.(props) ?? null);
  }
  return Object.assign(LazyComponent, { preload });
}
