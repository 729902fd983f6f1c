import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Link } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { IconButton } from '../../components/button';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { chatText, t } from '../../shared/operator-texts';
import { clubName } from '../../shared/texts';
import { describeMaker, describeUse, isListed, isShareable } from '../../widgets/invitations/describe';
import { copyLink } from '../../widgets/invitations/share-link';
import { TurnOff } from '../../widgets/invitations/turn-off';
import { markChanged, useAdminData } from './changes';
import { BoardCard } from './server/board';

const FIRST = 5;
const STEP = 100;

/** Lists the links that bring people into the network, or those that bring nodes. */
export function Invitations({ forNodes = false }: { forNodes?: boolean }): JSX.Element | null {
  const parley = useParley();
  const { value, problem } = useAdminData(() => parley.links.list());
  const [limit, setLimit] = useState(FIRST);
  const links = value?.filter(link => isListed(link) && (link.leadsTo === 'node') === forNodes) ?? [];
  if (links.length === 0 && !problem) return null;
  const isComplete = limit >= links.length;
  return (
    <BoardCard title={t('links.title')}>
      {links.slice(0, limit).map(link => (
        <LinkRow key={link.id} link={link} />
      ))}
      {problem && (
        <div class="board-text">
          <ErrorMessage of={problem} />
        </div>
      )}
      {links.length > FIRST && (
        <Row
          label={<span class="link">{isComplete ? t('nodes.fewer') : chatText('member.more')}</span>}
          onClick={() => setLimit(isComplete ? FIRST : limit + STEP)}
        />
      )}
    </BoardCard>
  );
}

function purposeOf({ leadsTo, group, replaces }: Link): string | undefined {
  if (replaces?.name) return `${t('links.replacement')}: ${replaces.name}`;
  if (leadsTo === 'people') return clubName.value;
  if (leadsTo === 'poster') return chatText('link.withApproval');
  return leadsTo === 'group' ? group?.title || t('links.group') : t(`links.${leadsTo}`);
}

function LinkRow({ link }: { link: Link }): JSX.Element {
  const turnOff = (): void => present(close => <TurnOff link={link} onDone={markChanged} onClose={close} />);
  return (
    <Row label={<bdi>{purposeOf(link)}</bdi>} detail={`${describeMaker(link)} · ${describeUse(link)}`}>
      {isShareable(link) && (
        <IconButton icon="copy" label={chatText('invite.copyShort')} onClick={() => copyLink(link.url)} />
      )}
      <IconButton icon="trash" label={chatText('link.off')} onClick={turnOff} />
    </Row>
  );
}
