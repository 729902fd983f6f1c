/**
 * Derives from the roster's signed ops which keys have left a private network, who invited them, and their successors.
 * All of it is pure.
 */
import type { Address, ChatId, Time } from '../../../model';
import { hex } from '../../base/bytes';
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import { type Grant, type GroupState, membershipsOf, type Op, roleOf } from '../group';
import { isLimited, timeOf } from '../records';
import { isSignedBy } from '../signing';
import { addressIn, hasFlag, limitIn, readTerms, Term } from '../terms';
import { removesAnother } from './bans';
import { PersonMap, type Successor } from './person-map';
import { resolved } from './resolve';

export interface Succession extends Successor {
  /** The other keys that have claimed to be the successor, and their own successors. */
  readonly rivals: readonly Address[];
  /** The keys that the old key has named in a lock-out, with their consent. They hold its closed groups. */
  readonly named?: readonly Address[];
  /** When the newest unused replacement link expires. */
  readonly linkExpires?: Time;
  /** When the old key left the roster. */
  readonly time: Time;
}

interface ApprovalLink {
  readonly address: Address;
  readonly expires: Time;
  /** False if the link's creator is no longer an admin. */
  readonly isLive: boolean;
}

const SIGNATURE_BYTES = 65;
const ID_BYTES = 32;

/** The text that a new key signs to consent to succeeding an old one. */
export const consentText = (network: ChatId, old: Address, next: Address): string =>
  `parley/successor/1 ${network} ${old} ${next}`;

/** The key that a leave names as its successor. */
export const successorIn = (op: Op): Address | undefined =>
  op.op === 'remove' && op.author === op.target && !isLimited(op.role) ? addressIn(op, Term.successor) : undefined;

/** Memoizes the verification of consents, which would otherwise be repeated after each change of the roster. */
const consents = new WeakMap<Op, boolean>();

export class KeyChanges {
  /** The leaves with a successor, by author. */
  private readonly leaves = new Map<Address, Op[]>();
  /** The authorized invitations that replace a key, oldest first. */
  private readonly invitations = new Map<Address, Grant[]>();
  /** The authorized joins, by the op id of their invitation. */
  private readonly joins = new Map<string, Grant[]>();
  /** The authorized invitations with the term `admin`. */
  private readonly forAdmins: Grant[] = [];
  /** The admins' authorized invitations with the term `approval`, by op id. */
  private readonly withApproval = new Map<string, { readonly grant: Grant; readonly op: Op }>();
  private readonly joinsWithApproval: ReadonlySet<Grant>;
  /** The listed groups that all people join, in the order in which the admins have named them. */
  readonly groupsForEveryone: readonly ChatId[];
  /** The admins' removals of each person, even if the person's adds have since become unauthorized. */
  private readonly bans = new Map<Address, Op[]>();
  private readonly byId: ReadonlyMap<string, Op>;
  private supersededKeys: ReadonlySet<Address> | undefined;
  private personMap: PersonMap | undefined;

  constructor(
    private readonly network: ChatId,
    private readonly state: GroupState,
    private readonly ops: readonly Op[],
  ) {
    this.byId = new Map(ops.map(op => [op.op_id, op]));
    for (const op of ops) if (successorIn(op)) append(this.leaves, op.author, op);
    for (const op of ops) if (removesAnother(op) && state.authorized.has(op.op_id)) append(this.bans, op.target, op);
    for (const grant of state.grants) {
      const op = this.opOf(grant.add);
      if (grant.role === 'invitation' && hasFlag(op, Term.admin)) this.forAdmins.push(grant);
      if (grant.role === 'invitation' && hasFlag(op, Term.approval)) this.withApproval.set(grant.add, { grant, op });
      const old = grant.role === 'invitation' && addressIn(op, Term.replaces);
      if (old) append(this.invitations, old, grant);
      if (grant.role === 'member' && grant.byLink) append(this.joins, required(op.prev?.[0], 'parent'), grant);
    }
    this.joinsWithApproval = new Set([...this.withApproval.keys()].flatMap(add => this.joins.get(add) ?? []));
    const configures = [...state.authorized].map(id => this.opOf(id)).filter(({ op }) => op === 'configure');
    const everyone = configures
      .map(({ terms }) => readTerms(terms).get(Term.everyone))
      .findLast(ids => ids && ids.length % ID_BYTES === 0);
    this.groupsForEveryone = hex(everyone ?? new Uint8Array()).match(/.{64}/g) ?? [];
  }

  get people(): PersonMap {
    return (this.personMap ??= new PersonMap(new Map(this.claimed.map(old => [old, this.nextOf(old)]))));
  }

  /** The keys that have named a successor, or that an invitation replaces. */
  get claimed(): Address[] {
    return [...new Set([...this.leaves.keys(), ...this.invitations.keys()])];
  }

  /** The ops that have first revoked a person's add, removed a key without such an add, or retired a key. */
  get removals(): Op[] {
    const retirementOf = (key: Address): Op =>
      this.leaves
        .get(key)
        ?.slice()
        .sort((a, b) => a.ts - b.ts || (a.op_id < b.op_id ? -1 : 1))[0] ??
      this.opOf(required(this.linksReplacing(key)[0], 'link').add);
    const terminators = this.state.memberships.flatMap(({ endedBy }) => endedBy ?? []);
    const bans = [...this.bans].flatMap(([key, ops]) =>
      membershipsOf(this.state, key).some(({ endedBy }) => endedBy) ? [] : ops,
    );
    return [...terminators, ...bans, ...this.claimed.filter(key => this.isRetired(key)).map(retirementOf)];
  }

  /** Whether an op and all its ancestors are present. */
  has(op: string): boolean {
    return this.state.complete.has(op);
  }

  /** Returns the admins' unused replacement links for a key. */
  unusedLinksFor(key: Address): Address[] {
    return this.unusedLinks(key).map(({ user }) => user);
  }

  private unusedLinks(key: Address): Grant[] {
    return this.linksReplacing(key).filter(({ add, until }) => until === undefined && !this.joins.has(add));
  }

  /** Returns the key that a link replaces, or undefined for an ordinary invitation. */
  keyReplacedBy(link: Address): Address | undefined {
    return [...this.invitations].find(([, grants]) => grants.some(({ user }) => user === link))?.[0];
  }

  private linksReplacing(key: Address): Grant[] {
    return this.invitations.get(key) ?? [];
  }

  isRetired(key: Address): boolean {
    return this.leaves.has(key) || this.isReplaced(key);
  }

  private isReplaced(key: Address): boolean {
    const held = membershipsOf(this.state, key).filter(({ until }) => until === undefined);
    return this.invitations.has(key) && held.every(({ byLink }) => byLink);
  }

  /**
   * Returns since when a key is retired; undefined if it is not. A replacement link takes effect only when the key has
   * lost its last add by an admin.
   * @param timeOf when an op has taken effect
   */
  retiredSince(key: Address, timeOf: (op: Op) => Time): Time | undefined {
    const earliest = (ops: readonly Op[]): Time => ops.reduce((first, op) => Math.min(first, timeOf(op)), Infinity);
    const links = this.isReplaced(key) ? this.linksReplacing(key) : [];
    const firstLink = (since: bigint): Time =>
      earliest(links.filter(({ from }) => from >= since).map(({ add }) => this.opOf(add)));
    const replaced = membershipsOf(this.state, key).reduce((last, { byLink, from, endedBy }) => {
      if (byLink || !endedBy) return last;
      // A thief can postdate the key's own leave, so the next link caps its time.
      return Math.max(last, Math.min(timeOf(endedBy), endedBy.author === key ? firstLink(from) : Infinity));
    }, firstLink(0n));
    return this.isRetired(key) ? Math.min(earliest(this.leaves.get(key) ?? []), replaced) : undefined;
  }

  /**
   * Whether a key has left or was removed. Only an admin's direct add readmits it, since a hostile node can sign a
   * link.
   */
  isRemoved(key: Address): boolean {
    const adds = membershipsOf(this.state, key);
    const open = adds.filter(({ until }) => until === undefined);
    return (open.length < adds.length || this.bans.has(key)) && open.every(({ byLink }) => byLink);
  }

  /** The removed keys without a successor, most recently joined first. */
  get removed(): Address[] {
    return [...new Set([...this.state.byUser.keys(), ...this.bans.keys()])]
      .filter(key => this.isRemoved(key) && !this.isRetired(key))
      .reverse();
  }

  /** Whether a key has joined only through links that need approval, and no admin has decided yet. */
  isWaiting(key: Address): boolean {
    const adds = membershipsOf(this.state, key);
    const needsApproval = (join: Grant): boolean => join.until === undefined && this.joinsWithApproval.has(join);
    return adds.length > 0 && adds.every(needsApproval) && !this.isRetired(key);
  }

  /** The leaves that delete an account. An applicant's does not, since anybody can become one. */
  get accountDeletions(): Op[] {
    const revocations = this.state.memberships.flatMap(add =>
      this.joinsWithApproval.has(add) ? [] : (add.endedBy ?? []),
    );
    return [...new Set(revocations)].filter(
      op => op.op === 'remove' && op.author === op.target && hasFlag(op, Term.erase) && !this.isRetired(op.author),
    );
  }

  /** The links with approval that are not revoked, the newest first. */
  approvalLinks(): ApprovalLink[] {
    const all = [...this.withApproval.values()];
    const revoked = new Set(all.flatMap(({ grant: { user, endedBy } }) => (endedBy?.target === user ? user : [])));
    return all.reverse().flatMap(({ grant: { user, signer, until }, op }) => {
      const expires = limitIn(op, Term.expires, 8);
      const isLive = until === undefined && roleOf(this.state, signer) === 'admin' && !this.isOut(signer);
      return isLive || !revoked.has(user) ? { address: user, expires, isLive } : [];
    });
  }

  /**
   * Whether a key is retired, removed, superseded or awaiting approval. False for any other unknown key, since a node
   * could withhold its join.
   */
  isOut(key: Address): boolean {
    return this.isRetired(key) || this.isRemoved(key) || this.isWaiting(key) || this.isSuperseded(key);
  }

  isSuperseded(key: Address): boolean {
    return this.superseded.has(key);
  }

  /** The keys outside the roster that a lock-out has named, but whose old key has got another next key. */
  private get superseded(): ReadonlySet<Address> {
    return (this.supersededKeys ??= new Set(
      this.claimed
        .flatMap(old => (this.nextOf(old).next ? this.named(old) : []))
        .filter(key => !this.state.byUser.has(key)),
    ));
  }

  isMember(key: Address): boolean {
    return this.state.byUser.has(key) && !this.isOut(key);
  }

  /** The keys that are or were members. An applicant is not among them, since anybody can become one. */
  get admitted(): Address[] {
    return [...this.state.byUser].flatMap(([key, adds]) =>
      adds.every(add => this.joinsWithApproval.has(add)) ? [] : key,
    );
  }

  wasAdmin(key: Address): boolean {
    return membershipsOf(this.state, key).some(({ role }) => role === 'admin');
  }

  /** Whether the last role that admins granted a key is admin. Timestamps are not used, since they can be forged. */
  endedAsAdmin(key: Address): boolean {
    return membershipsOf(this.state, key).findLast(({ byLink }) => !byLink)?.role === 'admin';
  }

  /**
   * Returns the newcomers whom an admin's links have promised the admin role. A link that was used twice promotes
   * nobody.
   */
  promisedBy(admin: Address): Address[] {
    return this.forAdmins.flatMap(({ add, signer, user: link }) => {
      const [join] = this.joins.get(add) ?? [];
      if (signer !== admin || !join || this.ops.filter(({ author }) => author === link).length > 1) return [];
      return this.isMember(join.user) && membershipsOf(this.state, join.user).length === 1 ? join.user : [];
    });
  }

  /** The links by which a person or a node has joined. */
  linksUsedBy(key: Address): Address[] {
    return this.state.grants.flatMap(({ user, byLink, signer }) => (user === key && byLink ? signer : []));
  }

  /** Returns the people whom a key has added directly or through its links, and their successors. */
  invitedBy(key: Address): Address[] {
    return this.state.grants
      .filter(({ signer, addedBy }) => signer === key || addedBy === key)
      .flatMap(grant => (grant.role === 'invitation' ? (this.joins.get(grant.add) ?? []) : grant))
      .filter(grant => !isLimited(grant.role) && !this.isRoleChange(grant))
      .flatMap(({ user }) => [user, ...this.followersOf(user)]);
  }

  /** Whether a more senior add had already made the user a member, and no removal lies between. It uses no dates. */
  private isRoleChange(grant: Grant): boolean {
    const adds: readonly Grant[] = membershipsOf(this.state, grant.user);
    return adds
      .slice(0, adds.indexOf(grant))
      .some(({ endedBy }) => !endedBy || endedBy === grant.endedBy || endedBy.op_id === grant.add);
  }

  /**
   * Returns the other nodes that have joined only through a link that this node has used. This node has the link's key,
   * and can sign a join even for an honest node, so nodes with another add are excluded.
   */
  nodesWith(node: Address): Address[] {
    const links = this.linksUsedBy(node);
    const open = this.state.grants.filter(({ role, until }) => role === 'node' && until === undefined);
    const staying = new Set(open.filter(add => !(add.byLink && links.includes(add.signer))).map(({ user }) => user));
    return [...new Set(open.map(({ user }) => user))].filter(one => one !== node && !staying.has(one));
  }

  private opOf(id: string): Op {
    return required(this.byId.get(id), 'op');
  }

  /** Whether an op has the consent of a key to succeed the old one. */
  private hasConsent(op: Op, old: Address, next: Address): boolean {
    if (!consents.has(op)) {
      const consent = readTerms(op.terms).get(Term.consent);
      const text = consentText(this.network, old, next);
      const isSigned =
        consent?.length === SIGNATURE_BYTES && isSignedBy(next, text, { sig: hex(consent), sig_version: 1 });
      consents.set(op, isSigned && next !== old);
    }
    return consents.get(op) === true;
  }

  /** Returns the keys that a key's leaves name, with their consent. */
  private named(old: Address): Address[] {
    const leaves = this.leaves
      .get(old)
      ?.filter(leave => this.hasConsent(leave, old, required(successorIn(leave), 'successor')));
    return [...new Set(leaves?.map(leave => required(successorIn(leave), 'successor')))];
  }

  /** Returns the keys that have joined by a replacement link, with their consent. */
  private joinedBy({ add }: Grant, old: Address): Address[] {
    const joins = this.joins.get(add)?.filter(join => this.hasConsent(this.opOf(join.add), old, join.user));
    return [...new Set(joins?.map(({ user }) => user))];
  }

  /** Returns a retired key's next key: the only one that has joined by the youngest used replacement link. */
  nextOf(old: Address): Successor {
    const link = this.isRetired(old) && this.linksReplacing(old).findLast(one => this.joinedBy(one, old).length > 0);
    const [next, another] = link ? this.joinedBy(link, old) : [];
    if (!link || !next || another) return {};
    if (link.signer === old || link.signer === next) return { next };
    // An admin's thief can appoint the link's author, and then has both signatures.
    const isCosigned = this.named(old).includes(next) && !this.wasAdmin(old);
    return { next, confirmedBy: link.signer, ...(isCosigned && { isCosigned }) };
  }

  /** Returns all keys that have consented to succeed a key, whether or not they are its next key. */
  private claimants(old: Address): Address[] {
    return [...this.named(old), ...this.linksReplacing(old).flatMap(link => this.joinedBy(link, old))];
  }

  /** Returns the keys that claim to succeed a key, transitively. */
  followersOf(key: Address, except?: Address): Address[] {
    // Iterating a `Set` also visits the keys added meanwhile.
    const all = new Set([key]);
    for (const one of all) for (const next of this.claimants(one)) if (next !== except) all.add(next);
    all.delete(key);
    return [...all];
  }

  /** Returns the key that a key claims to succeed. */
  predecessorOf(key: Address): Address | undefined {
    return this.claimed.find(old => this.isOut(old) && this.claimants(old).includes(key));
  }

  /** When a key left the network or was removed. */
  private departureTime(key: Address): Time {
    const terminators = membershipsOf(this.state, key).flatMap(({ until }) => until ?? []);
    const signed = this.leaves.get(key)?.[0]?.hlc ?? this.linksReplacing(key)[0]?.from ?? 0n;
    return timeOf(String(terminators.at(-1) ?? signed));
  }

  successionOf(key: Address): Succession | undefined {
    if (!this.isRetired(key)) return undefined;
    const successor = this.nextOf(key);
    const link = this.unusedLinks(key).at(-1);
    return {
      ...successor,
      rivals: this.followersOf(key, successor.next),
      named: this.named(key),
      ...(link && { linkExpires: Math.min(limitIn(this.opOf(link.add), Term.expires, 8), Number.MAX_VALUE) }),
      time: this.departureTime(key),
    };
  }
}

const cached = new WeakMap<readonly Op[], KeyChanges>();

/** Memoizes the `KeyChanges` of a list of roster ops; undefined if they cannot be resolved. */
export function keyChangesOf(network: ChatId, ops: readonly Op[]): KeyChanges | undefined {
  const state = resolved(ops);
  if (state && !cached.has(ops)) cached.set(ops, new KeyChanges(network, state, ops));
  return cached.get(ops);
}
