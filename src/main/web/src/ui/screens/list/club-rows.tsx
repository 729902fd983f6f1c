import type { JSX } from 'preact';
import { Badge } from '../../components/badge';
import { Icon } from '../../components/icon';
import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';
import { useParley } from '../../shared/context';
import { nameOf } from '../../shared/person';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { useHasGroupToJoin } from '../../widgets/club/listed-groups';

const RequestsSheet = lazy(async () => (await import('../../widgets/club/requests')).RequestsSheet);

export const showRequests = (): void => present(close => <RequestsSheet onClose={close} />);

/** The rows above the chats in a private network: join requests, and a link to the listed groups. */
export function NetworkRows(): JSX.Element | null {
  const { colleagues, conversations, network } = useParley();
  const waiting = colleagues.waiting.value;
  if (!network.value) return null;
  return (
    <>
      {waiting[0] && (
        <button type="button" class="folder-row" onClick={showRequests}>
          <Icon name="clock" />
          <span class="folder-name">{t('approval.asks', { count: waiting.length, name: nameOf(waiting[0]) })}</span>
          <Badge>{waiting.length}</Badge>
        </button>
      )}
      {conversations.value.length > 0 && <BrowseRow />}
    </>
  );
}

function BrowseRow(): JSX.Element | null {
  if (!useHasGroupToJoin()) return null;
  return (
    <button type="button" class="folder-row" onClick={() => go({ at: 'groups' })}>
      <Icon name="group" />
      <span class="folder-name">{t('listed.browse')}</span>
    </button>
  );
}
