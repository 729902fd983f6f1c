import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Link, Network } from '../../network';
import { PosterSheet } from '../approval/poster';
import { Button } from '../components/button';
import { Icon } from '../components/icon';
import { present } from '../components/modal';
import { Row } from '../components/row';
import { describeState, fromNow, isListed, isShareable } from '../links/describe';
import { copyLink } from '../links/share-link';
import { TurnOff } from '../links/turn-off';
import { BoardCard } from '../operator/board';
import { chatText, t } from '../operator/texts';
import { ErrorMessage } from '../shared/action';
import { useParley } from '../shared/context';
import { someNames } from '../shared/descriptions';
import { nameOf } from '../shared/person';
import { Cell } from './cell';
import { markChanged, usePolled } from './changes';

const FIRST = 5;
const STEP = 100;

const COLUMNS = ['for', 'maker', 'used', 'expires'] as const;

/** The links that bring people or nodes into the network. */
export function Invitations({ network }: { network: Network }): JSX.Element {
  const parley = useParley();
  const { value, problem } = usePolled(() => parley.links.list());
  const [limit, setLimit] = useState(FIRST);
  const links = value?.filter(isListed) ?? [];
  const isComplete = limit >= links.length;
  const showPoster = (): void =>
    present(close => (
      <PosterSheet
        network={network}
        onClose={() => {
          close();
          markChanged();
        }}
      />
    ));
  const poster = (
    <Button look="soft" compact icon="print" onClick={showPoster}>
      {chatText('poster')}
    </Button>
  );
  return (
    <BoardCard title={t('links.title')} action={poster}>
      {links.length > 0 && (
        <div class="admin-table links-table">
          <div class="table-head" aria-hidden="true">
            {COLUMNS.map(column => (
              <span>{t(`links.${column}`)}</span>
            ))}
          </div>
          <ul>
            {links.slice(0, limit).map(link => (
              <LinkRow key={link.id} link={link} />
            ))}
          </ul>
        </div>
      )}
      {value && links.length === 0 && <p class="board-text quiet">{t('links.none')}</p>}
      {problem && (
        <div class="board-text">
          <ErrorMessage of={problem} />
        </div>
      )}
      {links.length > FIRST && (
        <Row
          label={<span class="link">{isComplete ? t('nodes.fewer') : t('people.more', { count: links.length })}</span>}
          onClick={() => setLimit(isComplete ? FIRST : limit + STEP)}
        />
      )}
    </BoardCard>
  );
}

function purposeOf({ leadsTo, group, uses, replaces }: Link): string {
  if (replaces?.name) return `${t('links.replacement')}: ${replaces.name}`;
  if (leadsTo === 'people') return t(uses === 1 ? 'links.person' : 'links.people');
  return leadsTo === 'group' ? group?.title || t('links.group') : t(`links.${leadsTo}`);
}

function LinkRow({ link }: { link: Link }): JSX.Element {
  const { maker, used, uses, expires, state, joined } = link;
  const turnOff = (): void => present(close => <TurnOff link={link} onDone={markChanged} onClose={close} />);
  return (
    <li>
      <span class="cell-main">
        <span class="link-icon">
          <Icon name="link" />
        </span>
        <b class="truncated" dir="auto">
          {purposeOf(link)}
        </b>
      </span>
      <Cell label={t('links.maker')}>{maker && <bdi>{nameOf(maker)}</bdi>}</Cell>
      <Cell label={t('links.used')}>{uses === Infinity ? String(used) : t('links.usedOf', { used, uses })}</Cell>
      {state === 'live' && expires !== Infinity ? (
        <Cell label={t('links.expires')}>{fromNow(expires)}</Cell>
      ) : (
        <span class="cell">{describeState(link)}</span>
      )}
      <span class="cell-actions">
        {isShareable(link) && (
          <Button look="link" onClick={() => copyLink(link.url)}>
            {t('links.copy')}
          </Button>
        )}
        <button type="button" class="link alarm" onClick={turnOff}>
          {chatText('link.off.go')}
        </button>
      </span>
      {joined.length > 0 && (
        <small class="cell-note">
          {link.leadsTo === 'node'
            ? t('links.nodesJoined', { count: used })
            : chatText('link.joinedNames', { names: someNames(joined, used) })}
        </small>
      )}
    </li>
  );
}
