import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Address } from '../../../../model';
import type { Authors } from '../../../../operator';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Confirm } from '../../../components/confirm';
import { FlagOf } from '../../../components/flag';
import { Row } from '../../../components/row';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { reportUnexpected } from '../../../shared/errors';
import { chatText, t } from '../../../shared/operator-texts';
import { usePerson } from '../../../shared/use-person';
import { BoardCard, type NodeProps } from './board';
import { bytes } from './figures';
import { describeRefusal } from './refusal';

/** Abbreviates an address, which is always shown beside the name since anybody can take any name. */
const short = (address: Address): string => `${address.slice(0, 8)}…${address.slice(-6)}`;

/** The card with the users who store the most, and the blocked ones. A private network has its own cards instead. */
export function LargestAuthors({ controls, state }: NodeProps): JSX.Element | null {
  const [authors, setAuthors] = useState<Authors | null>(null);
  const [blocking, setBlocking] = useState<Address | null>(null);
  const { problem, run } = useAction();
  // Each new state of the node loads the list again, also the one after a block.
  useEffect(() => {
    let wanted = true;
    controls.authors().then(found => wanted && setAuthors(found), reportUnexpected);
    return () => void (wanted = false);
  }, [state]);
  if (!authors) return null;
  const sizes = new Map(authors.largest.map(one => [one.address, one.bytes]));
  const blocked = new Set(authors.blocked);
  const addresses = [...new Set([...sizes.keys(), ...blocked])];
  if (addresses.length === 0) return null;
  const change = async (address: Address, block: boolean): Promise<void> => {
    await (block ? controls.blockUser(address) : controls.unblockUser(address));
    showToast(t(block ? 'authors.blocked' : 'authors.unblocked'));
  };
  return (
    <>
      <BoardCard title={t('authors.title')}>
        {addresses.map(address => (
          <Author
            key={address}
            address={address}
            size={sizes.get(address)}
            blocked={blocked.has(address)}
            onPress={() => (blocked.has(address) ? void run(() => change(address, false)) : setBlocking(address))}
          />
        ))}
        <ErrorMessage of={problem} describe={describeRefusal} />
      </BoardCard>
      {blocking && (
        <Confirm
          title={chatText('details.block.title', { name: short(blocking) })}
          text={t('authors.block.text')}
          action={chatText('details.block.action')}
          danger
          onConfirm={() => change(blocking, true)}
          describeError={describeRefusal}
          onClose={() => setBlocking(null)}
        />
      )}
    </>
  );
}

interface AuthorProps {
  address: Address;
  /** The user's stored bytes; unknown for a blocked user who is not among the largest authors. */
  size: number | undefined;
  blocked: boolean;
  onPress: () => void;
}

function Author({ address, size, blocked, onPress }: AuthorProps): JSX.Element {
  const isMe = useParley().me.value?.address === address;
  const name = usePerson(size === undefined ? undefined : address)?.name;
  const action = blocked ? chatText('details.unblock') : chatText('details.block.action');
  const details = [size !== undefined && bytes(size), blocked && t('status.blocked')];
  return (
    <Row
      picture={<FlagOf address={address} name={name} size={40} />}
      label={<bdi class="name">{name || short(address)}</bdi>}
      detail={
        <>
          {details.filter(Boolean).join(' · ')}
          {name && (
            <>
              {' · '}
              <bdi>{short(address)}</bdi>
            </>
          )}
        </>
      }
    >
      {!isMe && (
        <Button compact aria-label={`${action}: ${short(address)}`} onClick={onPress}>
          {action}
        </Button>
      )}
    </Row>
  );
}
