import type { ComponentType, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UI_FEATURES } from '../../../../registry/ui';
import { Row } from '../../../components/row';
import { t } from '../../../shared/operator-texts';
import { BlockedNodes } from './blocked';
import { BoardCard, type NodeProps, type NodeSheetProps } from './board';
import { BootstrapNodes } from './bootstrap';
import { bytes } from './figures';
import { ChangeLogLevel, currentLevel } from './log-level';
import { DeletePurged } from './purged';
import { Report } from './report';
import { CheckResult, CheckStore } from './store-check';

type Tool = ComponentType<NodeSheetProps>;

/** The operator's maintenance tools, each of which opens in a sheet. */
export function Tools({ controls, state }: NodeProps): JSX.Element {
  const [Opened, setOpened] = useState<Tool | null>(null);
  const open = (tool: Tool) => (): void => setOpened(() => tool);
  const { bootstrap, blocked, check, disk, node } = state;
  return (
    <>
      <BoardCard title={t('tools.title')}>
        <Row icon="globe" label={t('bootstrap.title')} arrow onClick={open(BootstrapNodes)}>
          {bootstrap.length}
        </Row>
        <Row icon="ban" label={t('blocked.title')} arrow onClick={open(BlockedNodes)}>
          {blocked.length}
        </Row>
        <Row
          icon="disk"
          label={t('check.title')}
          detail={check && <CheckResult check={check} />}
          arrow
          onClick={open(CheckStore)}
        />
        {!!disk.purged && (
          <Row icon="trash" label={t('purged.title')} arrow onClick={open(DeletePurged)}>
            {bytes(disk.purged)}
          </Row>
        )}
        {node.log && (
          <Row icon="sliders" label={t('log.title')} arrow onClick={open(ChangeLogLevel)}>
            {currentLevel(node.log)}
          </Row>
        )}
        {UI_FEATURES.map(({ OperatorRow }) => OperatorRow && <OperatorRow />)}
        <Row icon="file" label={t('report.title')} arrow onClick={open(Report)} />
      </BoardCard>
      {Opened && <Opened controls={controls} state={state} onClose={() => setOpened(null)} />}
    </>
  );
}
