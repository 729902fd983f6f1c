import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Link } from '../../../network';
import { Confirm } from '../../components/confirm';
import { Card } from '../../components/row';
import { CheckRow } from '../../components/switch';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { someNames } from '../../shared/descriptions';
import { t } from '../../shared/texts';
import { useManyJoins } from './use-many-joins';

interface Props {
  link: Link;
  onDone: () => void;
  onClose: () => void;
}

/** Confirms the revocation of a link, and offers to remove its invitees. */
export function TurnOff({ link, onDone, onClose }: Props): JSX.Element {
  const { links } = useParley();
  const [removeInvitees, setRemoveInvitees] = useState(false);
  const { confirmed, attempt } = useManyJoins();
  const revoke = async (): Promise<void> => {
    await attempt(links.revoke(link, { removeInvitees, confirmed }));
    showToast(t('link.off.done'));
    onDone();
  };
  return (
    <Confirm
      title={t('link.off')}
      text={t('link.off.text')}
      action={t(removeInvitees ? 'link.off.remove' : confirmed ? 'link.off.anyway' : 'link.off.go')}
      danger
      onConfirm={revoke}
      onClose={onClose}
    >
      {link.used > 0 && (
        <Card>
          <CheckRow
            label={t('link.off.all')}
            detail={someNames(link.joined, link.used)}
            checked={removeInvitees}
            onChange={setRemoveInvitees}
          />
        </Card>
      )}
    </Confirm>
  );
}
