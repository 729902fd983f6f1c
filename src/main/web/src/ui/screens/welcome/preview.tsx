/** The preview of an invite link, shared by the welcome screen and the join sheet. */
import type { ComponentChildren, JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Problem } from '../../../model';
import type { LinkPreview } from '../../../network';
import { FlagOf, Logo, PersonFlag } from '../../components/flag';
import { Icon, type IconName } from '../../components/icon';
import { useParley } from '../../shared/context';
import { describeProblem, describeRemedy } from '../../shared/descriptions';
import { isElsewhere, type OpenedLink } from '../../shared/opened-link';
import { nameOf } from '../../shared/person';
import { ELEMENT, richText, t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { NodeCommand } from '../../widgets/invitations/node-command';
import { Name } from '../../widgets/people/person';
import { JoinForm } from './join-form';

const RETRY_MS = 5_000;

interface LinkView {
  /** Changes when the view does, so that its heading or its field takes the focus. */
  readonly kind: 'loading' | 'waiting' | 'refused' | 'ready';
  readonly picture: JSX.Element;
  /** The line above the title. */
  readonly lead?: JSX.Element;
  readonly title: string;
  readonly text?: ComponentChildren;
  readonly body?: JSX.Element;
  readonly preview?: LinkPreview;
}

const isFinal = ({ code }: Problem): boolean =>
  ['link_invalid', 'link_ended', 'link_for_other', 'link_not_replacement'].includes(code);

/** Fetches a link's preview, with retries. `size` is the size of its picture. */
export function useLinkView(link: OpenedLink, size: number): LinkView {
  const { joining, network } = useParley();
  const { value: preview, problem, reload } = useLoad(() => joining.look(link.code), []);
  useEffect(() => {
    if (!problem || isFinal(problem)) return undefined;
    const timer = setTimeout(reload, RETRY_MS);
    addEventListener('online', reload);
    return () => {
      clearTimeout(timer);
      removeEventListener('online', reload);
    };
  }, [problem]);
  if (preview) return { kind: 'ready', preview, ...describeLink(link, preview, size, !!network.value) };
  if (!problem) return { kind: 'loading', picture: <Logo size={size} />, title: t('join.loading') };
  if (isFinal(problem)) return { kind: 'refused', picture: icon('link'), ...describeRefusal(link, problem) };
  return {
    kind: 'waiting',
    picture: icon(problem.code === 'offline' ? 'offline' : 'alert'),
    title: t('join.failed'),
    text: `${describeProblem(problem)} ${t('join.retrying')}`,
  };
}

const icon = (name: IconName): JSX.Element => <Icon name={name} />;

function describeRefusal(link: OpenedLink, problem: Problem): Pick<LinkView, 'title' | 'text' | 'body'> {
  if (problem.code === 'link_ended') {
    return { title: t(`linkEnd.${problem.reason}`).replace(/\.$/, ''), text: describeRemedy(problem) };
  }
  if (problem.code !== 'link_invalid') return { title: t('join.failed'), text: describeProblem(problem) };
  if (!isElsewhere(link)) return { title: t('join.invalid'), text: t('join.invalid.text') };
  return {
    title: t('join.elsewhere'),
    text: t('join.elsewhere.text'),
    body: (
      <a class="button main" href={link.url.href} target="_blank" rel="noopener noreferrer">
        {t('join.elsewhere.open', { host: link.url.host })}
      </a>
    ),
  };
}

function describeLink(
  link: OpenedLink,
  preview: LinkPreview,
  size: number,
  isInNetwork: boolean,
): Omit<LinkView, 'kind'> {
  const { leadsTo, title, network, members, chat, inviter, joined } = preview;
  const logo = <Logo size={size} />;
  if (leadsTo === 'node') {
    const body = <NodeCommand url={link.url.href} />;
    return { picture: icon('disk'), title: t('join.server', { title }), text: t('join.server.text'), body };
  }
  const body = <JoinForm link={link} preview={preview} />;
  if (preview.isFirst) return { picture: logo, title: t('join.first'), text: t('join.first.text'), body };
  if (preview.isReturn) return { picture: logo, title: t('join.return', { title }), text: t('join.return.text'), body };
  if (preview.replacesAccount)
    return { picture: logo, title: t('join.return', { title }), text: t('join.replace.text'), body };
  if (preview.replaces) {
    return {
      picture: <PersonFlag person={preview.replaces} size={size} />,
      title: t('join.return', { title }),
      text: t('join.replace.owner', { name: nameOf(preview.replaces) }),
      body,
    };
  }
  if (leadsTo === 'person' && inviter) {
    return {
      picture: <PersonFlag person={inviter} size={size} />,
      title: t(isInNetwork || !title ? 'join.person' : 'join.personTo', { name: nameOf(inviter), club: title }),
      body,
    };
  }
  const count = t('member.count', { count: members });
  const next = preview.continuesToGroup
    ? t('join.thenGroup')
    : chat && preview.needsApproval && t('join.approvalFirst', { club: network ?? '' });
  const who = inviter && <Name person={inviter} />;
  return {
    picture:
      chat && (leadsTo === 'group' || leadsTo === 'channel') ? (
        <FlagOf address={chat} name={title} shape={leadsTo} size={size} />
      ) : (
        logo
      ),
    lead: (
      <p class="join-lead quiet">
        {inviter && <PersonFlag person={inviter} size={20} />}
        <span>{who ? richText(t('join.invites', { name: ELEMENT }), who) : t('join.invited')}</span>
      </p>
    ),
    title,
    text: joined ? t('join.member') : network ? `${t('join.inNetwork', { club: network })} · ${count}` : count,
    body: (
      <>
        {next && <small class="centered">{next}</small>}
        {body}
      </>
    ),
  };
}
