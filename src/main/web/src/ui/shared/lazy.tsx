import { signal } from '@preact/signals';
import type { ComponentType, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Strip } from '../components/strip';
import { reportUnexpected } from './errors';
import { t } from './texts';

/** A component whose script is loaded when it is shown for the first time. */
export function lazy<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): (props: Props) => JSX.Element | null {
  const loaded = signal<ComponentType<Props> | null>(null);
  return function Lazy(props: Props) {
    const [failed, setFailed] = useState(false);
    useEffect(() => {
      if (loaded.peek()) return;
      load().then(
        component => (loaded.value = component),
        error => {
          reportUnexpected(error);
          setFailed(true);
        },
      );
    }, []);
    const Component = loaded.value;
    if (Component) return <Component {...props} />;
    return failed ? <Strip urgent>{t('load.failed')}</Strip> : null;
  };
}
