/**
 * Follows an invite link with its parameters. A member goes straight to the group. An outsider first joins the network,
 * and then the group, if necessary after an admin's approval.
 */
import { type ChatId, Refusal } from '../../../model';
import { type Invite, listedGroupLink, readInvite } from '../../../invite-link';
import type { JoinOptions, LinkPreview } from '../../../network';
import { activeUser, required } from '../../base/errors';
import { clean, isMisleading } from '../../protocol/names';
import { isHash } from '../../protocol/wire';
import { hasCode } from '../../sync/node/api';
import { ListedActions } from '../listed/actions';
import { explained } from './invitations';
import { type JoinHost, Joiner } from './joiner';
import { JoinLink } from './link';
import { codeIn } from './pending-link';

const NAME_CHARS = 64;

const invalid = (): Refusal => new Refusal({ code: 'link_invalid' });

function membersOnly({ ask = '' }: Invite): Refusal {
  const admin = [...clean(ask)].slice(0, NAME_CHARS).join('');
  return new Refusal({ code: 'link_ended', reason: 'members_only', ...(admin && !isMisleading(admin) && { admin }) });
}

/** Parses a link whose parameters must match its code. */
function checkedInvite(text: string): Invite {
  const invite = readInvite(text);
  const { code, club, group } = invite;
  if (group ? !isHash(group) || club : leadsOn(invite) && JoinLink.parse(code).form !== 'group') throw invalid();
  return invite;
}

const leadsOn = ({ club, group, ask }: Invite): boolean => !!(club ?? group ?? ask);

/** The code that leads into the network; empty if there is none. */
const networkCodeOf = ({ code, club = '', group }: Invite): string => (group ? code : club);

/** The part of a link that a member needs. */
const groupCodeOf = ({ code, group }: Invite): string =>
  group ? required(codeIn(listedGroupLink('', group)), 'code') : code;

export class InviteJoiner {
  private readonly joiner: Joiner;

  constructor(private readonly device: JoinHost) {
    this.joiner = new Joiner(device);
  }

  private get listed(): ListedActions {
    return new ListedActions(activeUser(this.device.user.peek()));
  }

  async look(text: string): Promise<LinkPreview> {
    const invite = checkedInvite(text);
    const { code, group } = invite;
    if (!(await this.needsNetwork(invite))) return group ? this.lookListed(group) : this.joiner.look(code);
    const closed = group ? undefined : await this.joiner.look(code, true);
    const network = await this.lookNetwork(invite);
    if (!closed) return { ...network, continuesToGroup: true };
    const { title, needsApproval, isReturn } = network;
    return { ...closed, network: title, ...(needsApproval && { needsApproval }), ...(isReturn && { isReturn }) };
  }

  async isNameTaken(text: string, name: string): Promise<boolean> {
    const invite = checkedInvite(text);
    const code = networkCodeOf(invite) || invite.code;
    return code !== '' && this.joiner.isNameTaken(code, name);
  }

  async join(text: string, name?: string, options?: JoinOptions): Promise<ChatId | undefined> {
    const invite = checkedInvite(text);
    const { code, group } = invite;
    if (await this.needsNetwork(invite)) {
      const { needsApproval } = await this.look(text);
      await this.joiner.join(networkCodeOf(invite), name, options, groupCodeOf(invite));
      if (needsApproval) return undefined;
    }
    if (!group) return this.joiner.join(code, name, options);
    await this.listed.join(group);
    return group;
  }

  /**
   * Joins a newcomer's groups, and resolves to the one to open.
   * @param onFailure gets the code of the group that the user has asked for, if joining it has failed
   */
  async arrive(onFailure: (code: string) => void): Promise<ChatId | undefined> {
    // The stored code is deleted last, so that a reload cannot lose it.
    const code = this.device.store.tables.network.at('current').peek()?.afterApproval;
    const wanted =
      code === undefined
        ? undefined
        : await this.join(code).catch(e => {
            if (!(e instanceof Refusal)) throw e;
            return void onFailure(code);
          });
    const first = await this.listed.arrive();
    return wanted ?? first;
  }

  /** Queries the node, since a newly opened tab does not know of an approval or a removal yet. */
  private async needsNetwork(invite: Invite): Promise<boolean> {
    if (!leadsOn(invite)) return false;
    const user = this.device.user.peek();
    if (!user) return true;
    return explained(this.device.env, () =>
      user.network.update().then(
        () => false,
        e => hasCode(e, 'not_invited') || Promise.reject(e),
      ),
    );
  }

  private async lookNetwork(invite: Invite): Promise<LinkPreview> {
    const code = networkCodeOf(invite);
    if (!code) throw membersOnly(invite);
    if (JoinLink.parse(code).form !== 'network') throw invalid();
    const preview = await this.joiner.look(code).catch(e => {
      // The group's admin cannot renew a link to the network, so the usual advice to ask the sender would mislead.
      const isOff = e instanceof Refusal && e.problem.code === 'link_ended' && e.problem.reason === 'revoked';
      throw isOff ? membersOnly(invite) : e;
    });
    if (preview.leadsTo !== 'network' || preview.members === 0) throw invalid();
    return preview;
  }

  private async lookListed(chat: ChatId): Promise<LinkPreview> {
    const group = (await this.listed.list()).find(({ id }) => id === chat);
    if (!group) throw invalid();
    if (group.state === 'banned') throw new Refusal({ code: 'link_ended', reason: 'removed' });
    return { leadsTo: group.kind, title: group.title, members: group.members, chat, joined: group.state === 'member' };
  }
}
