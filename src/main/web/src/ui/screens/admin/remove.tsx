import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, ChatId, Person } from '../../../model';
import type { NetworkNode, RemoveOptions } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { Confirm } from '../../components/confirm';
import { PersonFlag } from '../../components/flag';
import { present } from '../../components/modal';
import { Card } from '../../components/row';
import { Strip } from '../../components/strip';
import { CheckRow } from '../../components/switch';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { someNames } from '../../shared/descriptions';
import { chatText, t } from '../../shared/operator-texts';
import { nameOf } from '../../shared/person';
import { language } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { useManyJoins } from '../../widgets/invitations/use-many-joins';
import { markChanged } from './changes';
import { bringsStrangers, FlagOfNode, nameOfNode } from './node-facts';

const list = (names: readonly string[]): string => new Intl.ListFormat(language.value).format(names);

export const askToRemovePerson = (person: Person): void =>
  present(close => <RemovePerson person={person} onClose={close} />);

export function RemovePerson({ person, onClose }: { person: Person; onClose: () => void }): JSX.Element {
  return (
    <Remove
      kind="person"
      address={person.current ?? person.address}
      name={nameOf(person)}
      picture={<PersonFlag person={person} />}
      onClose={onClose}
    />
  );
}

export const askToRemoveNode = (node: NetworkNode): void =>
  present(close => (
    <Remove
      kind="node"
      address={node.address}
      name={nameOfNode(node)}
      picture={<FlagOfNode node={node} size={48} />}
      purge={bringsStrangers(node)}
      onClose={close}
    />
  ));

interface Props {
  kind: 'person' | 'node';
  address: Address;
  name: string;
  /** The identicon of whoever is removed, since names can be imitated. */
  picture: JSX.Element;
  /** Whether the purge option is preselected. */
  purge?: boolean;
  onClose: () => void;
}

/** Removes a person or a node from the network, and offers to remove what it leaves behind. */
function Remove({ kind, address, name, picture, purge = false, onClose }: Props): JSX.Element {
  const parley = useParley();
  const { value: left, problem } = useLoad(async () => (await parley.admin()).leftovers(address), []);
  const [options, setOptions] = useState<RemoveOptions>({ withUsedLinks: kind === 'person', purge });
  const [kept, setKept] = useState<readonly ChatId[]>([]);
  const { confirmed, attempt } = useManyJoins();
  const remove = async (): Promise<void> => {
    const admin = await parley.admin();
    const purged = options.purge ? made.map(({ id }) => id).filter(id => !kept.includes(id)) : [];
    const removal = admin[kind === 'node' ? 'removeNode' : 'remove'](address, {
      ...options,
      groups: purged,
      confirmed,
    });
    await attempt(removal).finally(markChanged);
    const groups = list(await removal);
    showToast(t(groups ? 'remove.doneExcept' : 'remove.done', { name, groups }));
  };
  const { usedLinks = [], invitees = [], links = [], nodes = [], groups: made = [] } = left ?? {};
  const option = (key: keyof RemoveOptions, label: string, detail: string): JSX.Element => (
    <CheckRow
      key={key}
      label={label}
      detail={detail}
      checked={!!options[key]}
      onChange={on => setOptions({ ...options, [key]: on })}
    />
  );
  return (
    <Confirm
      title={chatText('remove.title', { name })}
      picture={picture}
      text={t(`remove.${kind}.text`)}
      action={options.purge ? t('remove.andPurge') : chatText('member.remove')}
      danger
      disabled={!left && !problem}
      onConfirm={remove}
      onClose={onClose}
    >
      {nodes.length > 0 && <Strip>{t('remove.nodes', { names: list(nodes.map(nameOfNode)) })}</Strip>}
      <Card>
        {option('purge', t(`remove.${kind}.purge`), t(`remove.${kind}.purge.text`))}
        {options.purge &&
          made.map(({ id, title, members }) => (
            <CheckRow
              key={id}
              label={t('remove.group', { title })}
              detail={chatText('member.count', { count: members })}
              checked={!kept.includes(id)}
              onChange={on => setKept(on ? kept.filter(one => one !== id) : [...kept, id])}
            />
          ))}
        {usedLinks.length > 0 && option('withUsedLinks', t('remove.usedLink'), t('remove.usedLink.text'))}
        {invitees.length > 0 &&
          option('withInvitees', t(`remove.${kind}.letIn`, { count: invitees.length }), someNames(invitees))}
        {links.length > 0 && option('withLinks', t('remove.links', { count: links.length }), t(`remove.${kind}.links`))}
      </Card>
      <ErrorMessage of={problem} />
    </Confirm>
  );
}
