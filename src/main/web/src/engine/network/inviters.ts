/** Who has let whom into the network. It is the node's word: the ops are neither verified nor resolved. */
import type { Address } from '../../model';
import { hex } from '../bytes';
import { reportIfUnexpected } from '../errors';
import { readTerms, Term } from '../terms';
import type { User } from '../user';
import type { WireOp } from '../wire';
import type { Invitation } from './invitations';
import type { WireColleague } from './state';

/** Of 500 ops each. */
const MAX_PAGES = 60;

/** A person, link or node, and a person or link that it has added. */
type Add = readonly [by: Address, target: Address];

interface History {
  readonly adds: Add[];
  cursor: string;
  pages: number;
}

const histories = new WeakMap<User, History>();

/** The adds among the roster's ops. Later calls fetch only what is new. */
async function pastAdds(user: User): Promise<readonly Add[]> {
  const history = histories.get(user) ?? { adds: [], cursor: '', pages: 0 };
  histories.set(user, history);
  try {
    for (; history.pages < MAX_PAGES; history.pages++) {
      const { ops, cursor, next } = await user.session.api.get<{ ops: WireOp[]; cursor: string; next: unknown }>(
        `/groups/${user.network.roster!.id}/ops?limit=500${history.cursor && `&after=${history.cursor}`}`,
      );
      for (const { op, role, author, target, terms } of ops.slice(0, 500)) {
        if (op !== 'add' || role === 'node') continue;
        history.adds.push([author, target]);
        const inviter = role === 'invitation' && readTerms(terms).get(Term.inviter);
        if (inviter) history.adds.push([`0x${hex(inviter)}`, target]);
      }
      history.cursor = cursor;
      if (!next) break;
    }
  } catch (e) {
    // A removal must work in a roster whose ops cannot be read.
    reportIfUnexpected(user.session.env, e);
  }
  return history.adds;
}

/**
 * The members whom a person or node has let in, those whom these have let in, and so on. The search stops at the user,
 * and at admins whom the user cannot remove.
 */
export async function findLetIn(
  user: User,
  key: Address,
  members: readonly WireColleague[],
  invitations: readonly Invitation[],
): Promise<Address[]> {
  const present = new Set(members.map(({ address }) => address));
  const { self } = user.session;
  const root = user.network.roster!.root;
  const ownRank = members.find(({ address }) => address === self)?.rank ?? Infinity;
  const seniors = members.filter(({ rank = Infinity }) => rank < ownRank).map(({ address }) => address);
  const kept = new Set([self, root, ...seniors]);
  // Only the ops say who has let in a former member, and which node has signed a link that is now revoked.
  const needsOps =
    !present.has(key) ||
    members.some(({ inviter, added_by }) => !present.has(inviter ?? added_by) && (inviter ?? added_by) !== root);
  const adds: Add[] = [
    ...members.flatMap(({ address, added_by, inviter }) =>
      [added_by, inviter ?? added_by].map((by): Add => [by, address]),
    ),
    ...invitations.flatMap(({ address, author, maker }) => [author, maker].map((by): Add => [by, address])),
    ...(needsOps ? (await pastAdds(user)).filter(([, target]) => !present.has(target)) : []),
  ];
  const targets = new Map<Address, Address[]>();
  for (const [by, target] of adds) {
    if (!targets.has(by)) targets.set(by, []);
    if (!kept.has(target)) targets.get(by)!.push(target);
  }
  // The loop also visits what it adds.
  const reached = new Set([key]);
  for (const by of reached) targets.get(by)?.forEach(target => reached.add(target));
  return [...reached].filter(address => address !== key && present.has(address));
}
