import type { JSX } from 'preact';
import type { Link } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { Sheet } from '../../components/sheet';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { t } from '../../shared/operator-texts';
import { useLoad } from '../../shared/use-load';
import { describeState, isShareable } from '../../widgets/invitations/describe';
import { NodeCommand } from '../../widgets/invitations/node-command';
import { opensElsewhere } from '../../widgets/invitations/share-link';
import { markChanged } from './changes';

/** Shows the command with which a new node joins. A link that no node has used yet is shown again. */
export function AddNode({ onClose }: { onClose: () => void }): JSX.Element {
  const { links } = useParley();
  const load = async (): Promise<Link> =>
    (await links.list()).find(link => link.leadsTo === 'node' && isShareable(link)) ??
    links.forNode().finally(markChanged);
  const { value: link, problem } = useLoad(load, []);
  return (
    <Sheet title={t('add.title')} text={t('node.add.text')} onClose={onClose}>
      <Strip>{t('node.add.risk')}</Strip>
      <ErrorMessage of={problem} />
      {link?.url && (
        <>
          <NodeCommand url={link.url} />
          <small class="centered">{t('node.add.once', { expiry: describeState(link) })}</small>
          {!opensElsewhere(link.url) && <Strip icon="info">{t('node.add.local')}</Strip>}
        </>
      )}
    </Sheet>
  );
}
