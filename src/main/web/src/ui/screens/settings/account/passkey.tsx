import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Me } from '../../../../model';
import { ErrorMessage } from '../../../components/action';
import { Confirm } from '../../../components/confirm';
import { Icon } from '../../../components/icon';
import { Card, Row } from '../../../components/row';
import { CheckRow } from '../../../components/switch';
import { showToast } from '../../../components/toast';
import { appName } from '../../../shared/app-name';
import { useParley } from '../../../shared/context';
import { createAddedPasskey, keepsPasskeys } from '../../../shared/passkey';
import { t } from '../../../shared/texts';
import { useLoad } from '../../../shared/use-load';
import { presentReauthenticated } from './reauthentication';

export function PasskeyRow({ me }: { me: Me }): JSX.Element | null {
  if (!keepsPasskeys()) return null;
  const hasOne = me.passkey !== undefined || me.hasAddedPasskey;
  return (
    <Row
      icon="unlock"
      label={t(hasOne ? 'passkey.added' : 'passkey.add')}
      arrow
      onClick={() => presentReauthenticated(t('passkey.add'), close => <AddPasskey me={me} onClose={close} />)}
    >
      {hasOne && <Icon name="check" />}
    </Row>
  );
}

function AddPasskey({ me, onClose }: { me: Me; onClose: () => void }): JSX.Element {
  const parley = useParley();
  // Loaded in advance, since a passkey must be created at the start of the tap's handler.
  const { value: request, problem } = useLoad(() => parley.account.preparePasskey(), []);
  const [isSignedOut, setSignedOut] = useState(false);
  const add = async (): Promise<void> => {
    const passkey = await createAddedPasskey(me.name || appName(parley), appName(parley), request!);
    if (passkey) await parley.account.addPasskey(passkey);
    showToast(t('passkey.added'));
  };
  return (
    <Confirm
      title={t('passkey.add')}
      text={t('passkey.text')}
      action={t('welcome.continue')}
      disabled={!request || (request.followsLoss && !isSignedOut)}
      onConfirm={add}
      onClose={onClose}
    >
      {request?.followsLoss && (
        <Card hint={t('passkey.signedOut.hint')}>
          <CheckRow label={t('passkey.signedOut')} checked={isSignedOut} onChange={setSignedOut} />
        </Card>
      )}
      {problem && <ErrorMessage of={problem} />}
    </Confirm>
  );
}
