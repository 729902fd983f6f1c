import type { JSX } from 'preact';
import type { RelayPath } from '../../../engine/features/calls/api';
import { ErrorMessage } from '../../components/action';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { useParley } from '../../shared/context';
import { t } from '../../shared/operator-texts';
import { useLoad } from '../../shared/use-load';

export function TestCallsRow(): JSX.Element {
  return (
    <Row icon="phone" label={t('calls.title')} arrow onClick={() => present(close => <TestSheet onClose={close} />)} />
  );
}

function verdictOf(paths: readonly RelayPath[]): string {
  const working = paths.filter(({ works }) => works);
  if (paths.length === 0) return t('calls.none');
  if (working.length === 0) return t('calls.broken');
  return t(working.some(({ transport }) => transport === 'udp') ? 'calls.good' : 'calls.noUdp');
}

function TestSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const { calls } = useParley().features;
  const { value: paths, problem } = useLoad(() => calls.testRelay(), []);
  const verdict = paths ? verdictOf(paths) : !problem && t('calls.testing');
  return (
    <Sheet title={t('calls.title')} text={<span role="status">{verdict}</span>} onClose={onClose}>
      <ErrorMessage of={problem} />
      <Card>
        {paths?.map(({ transport, port, works }) => (
          <Row
            icon={works ? 'check' : 'alert'}
            label={t('calls.path', { transport: transport.toUpperCase(), port: String(port) })}
          >
            <span class={works ? 'calm' : 'alarm'}>{t(works ? 'calls.works' : 'calls.fails')}</span>
          </Row>
        ))}
        <Row icon="help" label={t('calls.help')} href="docs/run/calls" arrow />
      </Card>
    </Sheet>
  );
}
