import type { JSX } from 'preact';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { showToast } from '../../../components/toast';
import { chatText, t } from '../../../shared/operator-texts';
import { type NodeSheetProps, useFocusInSheet } from './board';
import { NodeFlag, nodeNames } from './node-name';
import { describeRefusal } from './refusal';

export function BlockedNodes({ controls, state, onClose }: NodeSheetProps): JSX.Element {
  const { problem, run } = useAction();
  useFocusInSheet();
  const nameOf = nodeNames(state);
  const unblock = async (id: string): Promise<void> => {
    await controls.unblock(id);
    showToast(t('blocked.unblocked'));
  };
  const isEmpty = state.blocked.length === 0;
  return (
    <Sheet title={t('blocked.title')} text={isEmpty && t('blocked.none')} onClose={onClose}>
      {!isEmpty && (
        <Card>
          {state.blocked.map(({ peer_id: id, by }) => (
            <Row
              key={id}
              picture={<NodeFlag peer={id} />}
              label={<bdi class="name">{nameOf(id)}</bdi>}
              detail={by === 'settings' && t('tools.in_settings')}
            >
              {by === 'operator' && (
                <Button compact onClick={() => void run(() => unblock(id))}>
                  {chatText('details.unblock')}
                </Button>
              )}
            </Row>
          ))}
        </Card>
      )}
      <ErrorMessage of={problem} describe={describeRefusal} />
    </Sheet>
  );
}
