/** The sheets that invite people: to a group, to a private network, or to a dialog with the user. */
import type { JSX } from 'preact';
import { extendLink, listedGroupLink } from '../../../invite-link';
import type { ChatId, Conversation } from '../../../model';
import type { Link } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { Choice, SwitchRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { Admins } from '../people/admins';
import { LinkCode, LinkSheet } from './link-sheet';
import { PasteField } from './paste-field';
import { PrintPosterRow } from './poster';
import { ShareButtons } from './share-link';
import { useAdmission } from './use-admission';
import { daysOf, useLink } from './use-link';

interface Props {
  onClose: () => void;
}

const DAYS = [1, 7, 30];
const NETWORK_USES = 100;

export function GroupInviteSheet({
  conversation,
  onClose,
}: Props & { conversation: Conversation }): JSX.Element | null {
  const { listed, network } = useParley();
  const { value: groups, problem } = useLoad(async () => (conversation.listed ? listed.list() : []), []);
  if (!conversation.listed) return <ClosedGroupLink conversation={conversation} onClose={onClose} />;
  if (!groups && !problem) return null;
  // Every link to the network leads into the groups for everyone.
  if (groups?.some(({ id, forEveryone }) => forEveryone && id === conversation.id))
    return <InviteSheet onClose={onClose} />;
  const ListedLink = network.value?.role === 'admin' ? AdminsLink : ListedGroupLink;
  return (
    <ListedLink title={t('link.title', { title: conversation.title })} group={conversation.id} onClose={onClose} />
  );
}

function ClosedGroupLink({ conversation, onClose }: Props & { conversation: Conversation }): JSX.Element {
  const parley = useParley();
  const { id, title } = conversation;
  const isForMembers = parley.network.value?.role === 'member';
  const state = useLink({
    chat: id,
    initial: 7,
    optionOf: daysOf,
    create: days => parley.links.forGroup(id, { days }),
  });
  const { admission, problem, text, copied } = useAdmission(isForMembers);
  const club = admission?.poster && parley.joining.readCode(admission.poster);
  const isComplete = !isForMembers || admission !== undefined;
  const settings = state.link && (
    <>
      <Row label={t('link.days')}>
        <Choice
          label={t('link.days')}
          options={DAYS.map(count => [count, t('link.dayCount', { count })])}
          value={daysOf(state.link)}
          onChange={state.change}
        />
      </Row>
      {/* Somebody who was removed from a group can come back only by a newer link. */}
      {state.link.used > 0 && <Row icon="add" label={t('link.new')} onClick={state.create} />}
    </>
  );
  return (
    <LinkSheet
      title={t('link.title', { title })}
      text={isForMembers ? text : t('link.anyone')}
      state={state}
      url={state.link && isComplete ? extendLink(state.link.url, { club, ask: admission?.ask }) : undefined}
      copied={copied}
      settings={settings}
      onClose={onClose}
    >
      {conversation.history && <HistoryNote />}
      <ErrorMessage of={problem} />
      {admission && !admission.poster && <Admins onOpened={onClose} />}
    </LinkSheet>
  );
}

/** A member's link to a listed group. Every member may join such a group, so the link needs no code of its own. */
function ListedGroupLink({ title, group, onClose }: Props & { title: string; group: ChatId }): JSX.Element {
  const base = new URL('.', useParley().me.value!.invitation).href;
  const { admission, problem, text, copied } = useAdmission(true);
  const url = admission && extendLink(listedGroupLink(admission.poster ?? base, group), { ask: admission.ask });
  return (
    <Sheet title={title} text={text} onClose={onClose}>
      {!problem && <LinkCode url={url} />}
      {url && <ShareButtons text={url} copied={copied} />}
      <NetworkHistoryNote group={group} />
      <ErrorMessage of={problem} />
      {admission && !admission.poster && <Admins onOpened={onClose} />}
    </Sheet>
  );
}

/** Shows the club's link in a private network, and elsewhere the user's own link. */
export function InviteSheet({ onClose }: Props): JSX.Element {
  const parley = useParley();
  const network = parley.network.value;
  if (network) {
    const ClubLink = network.role === 'admin' ? AdminsLink : MembersLink;
    return <ClubLink title={t('link.title', { title: network.name })} onClose={onClose} />;
  }
  const { invitation } = parley.me.value!;
  return (
    <Sheet title={t('invite')} text={t('invite.text')} onClose={onClose}>
      <LinkCode url={invitation} />
      <ShareButtons text={invitation} />
    </Sheet>
  );
}

const needsApproval = ({ leadsTo }: Link): boolean => leadsTo === 'poster';

/** @param group a listed group to which the link leads on */
function AdminsLink({ title, group, onClose }: Props & { title: string; group?: ChatId }): JSX.Element {
  const { links } = useParley();
  const state = useLink<boolean>({
    // A single-use link was made for one particular person or bot.
    includes: link => needsApproval(link) || (link.leadsTo === 'people' && link.uses > 1),
    opensOn: link => !needsApproval(link),
    initial: false,
    optionOf: needsApproval,
    create: approval => (approval ? links.forPoster() : links.forNetwork({ uses: NETWORK_USES })),
  });
  const { link } = state;
  const approval = link !== undefined && needsApproval(link);
  const url = link && (group ? listedGroupLink(link.url, group) : link.url);
  const settings = (
    <>
      <SwitchRow icon="shield" label={t('link.approval')} checked={approval} onChange={state.change} />
      {approval && <PrintPosterRow url={url!} />}
    </>
  );
  return (
    <LinkSheet
      title={title}
      text={t(approval ? 'poster.text' : 'link.anyone')}
      state={state}
      url={url}
      settings={settings}
      onClose={onClose}
    >
      <NetworkHistoryNote group={group} />
    </LinkSheet>
  );
}

const HistoryNote = (): JSX.Element => <small class="centered">{t('history')}</small>;

/** Says whether newcomers see earlier messages in a group for everyone, or in the group to which the link leads on. */
function NetworkHistoryNote({ group }: { group?: ChatId | undefined }): JSX.Element | null {
  const { listed, conversations, archived } = useParley();
  const { value: groups = [] } = useLoad(() => listed.list(), []);
  const entered = new Set([group, ...groups.filter(({ forEveryone }) => forEveryone).map(({ id }) => id)]);
  const isShared = [...conversations.value, ...archived.value].some(({ id, history }) => history && entered.has(id));
  return isShared ? <HistoryNote /> : null;
}

/** Shows the link with approval, or else the admins, who can create it. */
function MembersLink({ title, onClose }: Props & { title: string }): JSX.Element {
  const { links } = useParley();
  const { value, problem } = useLoad(async () => ({ url: await links.poster() }), []);
  const url = value?.url;
  const hasNone = value && !url;
  return (
    <Sheet title={title} text={value && t(url ? 'poster.text' : 'invite.adminsOnly')} onClose={onClose}>
      {!hasNone && !problem && <LinkCode url={url} />}
      {url && (
        <>
          <ShareButtons text={url} />
          <Card>
            <PrintPosterRow url={url} />
          </Card>
          <NetworkHistoryNote />
        </>
      )}
      <ErrorMessage of={problem} />
      {hasNone && <Admins onOpened={onClose} />}
    </Sheet>
  );
}

/** The sheet in which a user outside the private network pastes an invite link. */
export function PasteSheet({ onClose }: Props): JSX.Element {
  return (
    <Sheet title={t('private.title')} text={t('private.text')} onClose={onClose}>
      <PasteField onOpened={onClose} />
    </Sheet>
  );
}
