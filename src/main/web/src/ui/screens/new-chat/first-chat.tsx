import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address } from '../../../model';
import type { Network } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { Button } from '../../components/button';
import { useParley } from '../../shared/context';
import { isOutside } from '../../shared/membership';
import { offers } from '../../shared/offers';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { GroupCard } from '../../widgets/club/group-card';
import { useListedGroups } from '../../widgets/club/listed-groups';
import { PasteField } from '../../widgets/invitations/paste-field';
import { copyLink, opensElsewhere, shareLink } from '../../widgets/invitations/share-link';
import { showInviteSheet } from '../../widgets/invitations/show-sheets';
import { useMayInvite } from '../../widgets/invitations/use-may-invite';
import { PasteLink } from '../../widgets/people/start-chat';
import { SecondNode } from './second-node';

/** For a user without chats: the ways to get one. */
export function FirstChat(): JSX.Element | null {
  const parley = useParley();
  const network = parley.network.value;
  if (!isOutside(parley) && network) return <InNetwork network={network} />;
  if (!offers('invitations')) return null;
  if (!isOutside(parley)) return parley.access.value === 'local' ? <OnLocalNode /> : <OnOpenNode />;
  return (
    <Frame title={t('private.title')} text={t('private.text')}>
      <PasteField />
    </Frame>
  );
}

function Frame({ title, text, children }: { title: string; text?: string; children: ComponentChildren }): JSX.Element {
  return (
    <div class="first-chat stack">
      <div class="first-chat-head stack centered">
        <h2>{title}</h2>
        <p class="quiet">{text}</p>
      </div>
      {children}
    </div>
  );
}

function InNetwork({ network }: { network: Network }): JSX.Element {
  const isAdmin = network.role === 'admin';
  const { value: groups, problem } = useListedGroups();
  const mayInvite = useMayInvite();
  const hasNone = groups?.length === 0;
  const text = groups && t(!hasNone ? 'listed.pick' : isAdmin ? 'listed.createFirst' : 'network.find');
  return (
    <Frame title={t('network.welcome')} text={text}>
      <ErrorMessage of={problem} />
      {groups && !hasNone && <GroupCard groups={groups} />}
      {hasNone && isAdmin && (
        <Button look="main" icon="group" onClick={() => go({ at: 'create' })}>
          {t('create.group')}
        </Button>
      )}
      {hasNone && !isAdmin && (
        <Button look="main" icon="edit" onClick={() => go({ at: 'begin' })}>
          {t('network.start')}
        </Button>
      )}
      {mayInvite && (
        <Button look="soft" icon="addPerson" onClick={showInviteSheet}>
          {t('network.invite')}
        </Button>
      )}
      {isAdmin && <Button onClick={() => go({ at: 'operator' })}>{t('network.manage')}</Button>}
    </Frame>
  );
}

function OnLocalNode(): JSX.Element {
  return (
    <Frame title={t('local.title')} text={t('local.text')}>
      <SecondNode />
      <small class="centered">
        <a href="docs/start/two-minutes#create-a-network" target="_blank" rel="noopener noreferrer">
          {t('invite.found')}
        </a>
      </small>
    </Frame>
  );
}

function OnOpenNode(): JSX.Element {
  const text = useParley().me.value?.invitation ?? '';
  const [pasted, setPasted] = useState<Address>();
  return (
    <Frame title={t('invite.title')} text={t('invite.text')}>
      <Button look={pasted ? 'soft' : 'main'} icon="link" onClick={() => copyLink(text)}>
        {t('invite.copy')}
      </Button>
      {opensElsewhere(text) ? (
        <div class="button-pair">
          {shareLink && (
            <Button look="soft" icon="share" onClick={() => shareLink?.(text)}>
              {t('invite.share')}
            </Button>
          )}
          <Button look="soft" icon="qr" onClick={showInviteSheet}>
            {t('invite.showQr')}
          </Button>
        </div>
      ) : (
        <small class="centered">{t('invite.local')}</small>
      )}
      <p class="first-chat-or">{t('paste.or')}</p>
      <PasteLink address={pasted} onChange={setPasted} />
    </Frame>
  );
}
