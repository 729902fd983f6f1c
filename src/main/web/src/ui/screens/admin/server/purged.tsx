import type { JSX } from 'preact';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Sheet } from '../../../components/sheet';
import { t } from '../../../shared/operator-texts';
import type { NodeSheetProps } from './board';
import { bytes } from './figures';
import { describeRefusal } from './refusal';

/** Deletes the copies that the node keeps so that a purge can be undone. */
export function DeletePurged({ controls, state: { disk }, onClose }: NodeSheetProps): JSX.Element {
  const { problem, run } = useAction();
  return (
    <Sheet title={t('purged.title')} text={t('purged.text', { size: bytes(disk.purged ?? 0) })} onClose={onClose}>
      <ErrorMessage of={problem} describe={describeRefusal} />
      <Button look="danger" onClick={() => void run(() => controls.deletePurged().then(onClose))}>
        {t('purged.delete')}
      </Button>
    </Sheet>
  );
}
