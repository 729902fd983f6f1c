import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Address, Chat, Member, Person } from '../../../../model';
import { Confirm } from '../../../components/confirm';
import { PersonFlag } from '../../../components/flag';
import { Card } from '../../../components/row';
import { CheckRow } from '../../../components/switch';
import { useParley } from '../../../shared/context';
import { nameOf } from '../../../shared/person';
import { t } from '../../../shared/texts';
import { useLoad } from '../../../shared/use-load';
import { useManyJoins } from '../../../widgets/invitations/use-many-joins';
import { Name } from '../../../widgets/people/person';

/**
 * The maximum number of listed invitees. An admin may have added thousands, which reverting that admin's changes
 * removes.
 */
const MAX_LISTED = 100;

/** The members that `by` has added, directly or indirectly. */
function membersAddedBy(members: readonly Member[], by: Address): readonly Member[] {
  const added = new Map<Address, Member[]>();
  for (const member of members) {
    const { address } = member.addedBy;
    if (!added.has(address)) added.set(address, []);
    if (member.person.address !== by) added.get(address)!.push(member);
  }
  // Computes the transitive closure: iterating a `Set` also visits the members added meanwhile.
  const found = new Set(added.get(by));
  for (const { person } of found) added.get(person.address)?.forEach(member => found.add(member));
  return [...found];
}

interface Props {
  chat: Chat;
  person: Person;
  onClose: () => void;
}

/**
 * Removes a member. The people whom this member added stay, unless the user selects them too. It offers to turn off
 * the group's links, with which the member could come back under another name.
 */
export function RemoveMember({ chat, person, onClose }: Props): JSX.Element {
  const { groups, links } = useParley();
  const members = chat.members.value;
  const others = useMemo(() => membersAddedBy(members, person.address).filter(other => other.can.remove), [members]);
  const [selected, setSelected] = useState<readonly Address[]>([]);
  // After a failure, those who were already removed must not be removed again.
  const also = others.map(other => other.person.address).filter(address => selected.includes(address));
  const name = nameOf(person);
  const { listed } = chat.conversation.value;
  const known = useLoad(async () => (listed ? [] : links.list(chat.id)), []);
  // The member's own links end with the removal.
  const live = known.value?.filter(({ state, maker }) => state === 'live' && maker?.address !== person.address) ?? [];
  const [withLinks, setWithLinks] = useState(false);
  const { confirmed, attempt } = useManyJoins();
  const remove = async (): Promise<void> => {
    try {
      if (withLinks) for (const link of live) await attempt(links.revoke(link, { confirmed }));
    } finally {
      known.reload();
    }
    for (const address of [...also, person.address]) await groups.remove(chat.id, address);
  };
  return (
    <Confirm
      title={t('remove.title', { name })}
      text={listed ? `${t('remove.text')} ${t('remove.listed')}` : t('remove.text')}
      action={also.length > 0 ? t('remove.all', { count: also.length + 1 }) : t('member.remove')}
      danger
      onConfirm={remove}
      onClose={onClose}
    >
      {live.length > 0 && (
        <Card>
          <CheckRow
            label={t('remove.links', { count: live.length })}
            detail={t('remove.links.text')}
            checked={withLinks}
            onChange={setWithLinks}
          />
        </Card>
      )}
      {others.length > 0 && (
        <Card
          label={t('remove.also', { name })}
          hint={others.length > MAX_LISTED && t('remove.unlisted', { count: others.length - MAX_LISTED })}
        >
          {others.slice(0, MAX_LISTED).map(({ person: other }) => (
            <CheckRow
              key={other.address}
              picture={<PersonFlag person={other} size={36} />}
              label={<Name person={other} />}
              checked={also.includes(other.address)}
              onChange={on => setSelected(on ? [...also, other.address] : also.filter(one => one !== other.address))}
            />
          ))}
        </Card>
      )}
    </Confirm>
  );
}
