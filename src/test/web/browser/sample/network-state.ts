/** Links and a private network, for the sample engine. */
import { computed, type Signal, signal } from '@preact/signals';
import { type Access, type Parley, type Person, type Problem, Refusal } from 'model';
import type {
  Admin,
  Colleague,
  JoinRequest,
  Link,
  LinkOptions,
  LinkPreview,
  ListedGroup,
  Network,
  Overview,
} from 'network';
import { CLUB, ROWERS } from './club';
import { PEERS, SELF } from './node-state';
import { ada, chatWith, DAY, HOUR, long, mara, person, unnamed } from './people';

const MB = 1_000_000;
const NAME = 'Riverside Rowing';

const addressOf = (seed: number): string =>
  `0x${Array.from({ length: 5 }, (_, i) => (Math.imul(seed + 7 * i, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0')).join('')}`;

const group = {
  leadsTo: 'group',
  title: 'Rowing club',
  network: NAME,
  members: 14,
  chat: CLUB,
  inviter: ada,
  joined: false,
} as const;

/** What each code leads to: `#join=group`. */
const CODES: Record<string, LinkPreview | Problem> = {
  group,
  member: { ...group, joined: true },
  channel: { ...group, leadsTo: 'channel', title: 'Regatta news' },
  hostile: { ...group, title: 'W'.repeat(64), inviter: long },
  full: group,
  person: { leadsTo: 'person', title: NAME, members: 42, inviter: ada, joined: false },
  back: { leadsTo: 'person', title: NAME, members: 42, inviter: ada, isReturn: true, joined: false },
  network: { leadsTo: 'network', title: NAME, members: 42, inviter: ada, joined: false },
  poster: { leadsTo: 'network', title: NAME, members: 42, needsApproval: true, joined: false },
  team: { ...group, needsApproval: true },
  listed: { leadsTo: 'network', title: NAME, members: 42, needsApproval: true, continuesToGroup: true, joined: false },
  members: { code: 'link_ended', reason: 'members_only', admin: 'Ada Ferreira' },
  crowded: { code: 'link_ended', reason: 'too_many_waiting' },
  first: {
    leadsTo: 'network',
    title: 'Parley',
    members: 0,
    joined: false,
    isFirst: true,
  },
  node: { leadsTo: 'node', title: NAME, members: 42, joined: false },
  other: { code: 'link_for_other' },
  expired: { code: 'link_ended', reason: 'expired', ask: ada },
  used: { code: 'link_ended', reason: 'used_up', ask: ada },
  revoked: { code: 'link_ended', reason: 'revoked' },
};

export interface SampleNetwork extends Pick<
  Parley,
  'networkName' | 'joining' | 'links' | 'listed' | 'colleagues' | 'lostDevice' | 'admin'
> {
  readonly access: Signal<Access | undefined>;
  readonly newUrl: Signal<string | undefined>;
  readonly network: Signal<Network | undefined>;
  /** What tests change. */
  readonly roster: {
    /** Makes the node private, with the user in its network. */
    enter(more?: Partial<Network>): void;
    /** One node has brought the data of strangers. */
    flood(): void;
    /** People ask to join. */
    ask(...names: string[]): void;
    /** Somebody has joined a second time, in place of signing in. */
    addNamesake(): void;
    readonly request: Signal<JoinRequest | undefined>;
    groups: ListedGroup[];
    links: Link[];
    offline: boolean;
  };
}

const FIRST_NAMES = 'Ben Cem Dora Eli Gus Hana Ivo Juno Kai Lou'.split(' ');
const LAST_NAMES = 'Okafor Yıldız Lind Meyer Sato Quinn Novak'.split(' ');

function colleaguesOf(count: number): Colleague[] {
  const named = [mara, ada, long, ...ROWERS].slice(0, count);
  const others = Array.from({ length: count - named.length }, (_, i) =>
    person(addressOf(i), `${FIRST_NAMES[i % 10]} ${LAST_NAMES[i % 7]}${i < 70 ? '' : ` ${i}`}`),
  );
  return [...named, ...others].map((one, i) => ({
    person: one,
    role: i < 2 ? 'admin' : 'member',
    since: Date.now() - (55 - (i % 55)) * DAY,
    ...(i > 0 && { invitedBy: i % 3 === 1 ? mara : ada }),
    stored: ([96, 318, 12, 472, 204, 41][i] ?? (i * 7) % 30) * MB,
  }));
}

function listedGroup(title: string, members: number, more: Partial<ListedGroup> = {}): ListedGroup {
  const id = addressOf(members).padEnd(66, '0');
  return { id, kind: 'group', title, members, admins: 1, forEveryone: false, state: 'open', ...more };
}

let linksMade = 0;

function link(leadsTo: Link['leadsTo'], { days = 7, uses = 1 }: LinkOptions, more: Partial<Link> = {}): Link {
  const id = addressOf(-++linksMade);
  const created = Date.now();
  const url = `https://parley.example/#join=${id.slice(2)}mVx`;
  return {
    id,
    leadsTo,
    maker: mara,
    created,
    expires: created + days * DAY,
    uses,
    used: 0,
    joined: [],
    state: 'live',
    url,
    ...more,
  };
}

function overviewOf(flooded: boolean): Overview {
  const node = { isThis: false, connected: true, brought: 8 * MB, broughtOfStrangers: 0 };
  const pi = { ...node, address: addressOf(903), peerId: PEERS[2], name: 'Ben’s Raspberry Pi' };
  const strangers = flooded ? [2100, 1400, 600] : [];
  return {
    nodes: [
      { ...node, address: addressOf(901), peerId: SELF, name: 'Boathouse', isThis: true, brought: 0 },
      {
        ...node,
        address: addressOf(902),
        peerId: PEERS[0],
        name: 'Cloud',
        url: 'https://two.riverside.example',
        ...(flooded && { brought: 308 * MB, broughtOfStrangers: 300 * MB, strangers: 'some' }),
      },
      flooded
        ? { ...pi, brought: 4108 * MB, broughtOfStrangers: 4100 * MB, strangers: 'most' }
        : { ...pi, connected: false, lastSeen: Date.now() - 3 * HOUR },
    ],
    storedByStrangers: flooded ? 4100 * MB : 0,
    recentPurges: [],
    outsiders: [
      ...strangers.map((size, i) => ({
        person: { ...unnamed, address: addressOf(950 + i) },
        standing: 'stranger' as const,
        stored: size * MB,
      })),
      { person: person(addressOf(960), 'Otto Brandt'), standing: 'former', stored: 14 * MB },
    ],
  };
}

interface Account {
  readonly called: (name: string, ...values: unknown[]) => void;
  readonly begin: (name: string) => Promise<void>;
}

export function sampleNetwork({ called, begin }: Account): SampleNetwork {
  const access = signal<Access | undefined>('open');
  const network = signal<Network | undefined>(undefined);
  const readCode = (text: string): string | undefined => /#join=(\w+)/.exec(text)?.[1];
  const pending = signal(readCode(location.hash));
  const update = (more: Partial<Network>): void => void (network.value = { ...network.value!, ...more });
  const flags = (options: object = {}): string[] =>
    Object.entries(options).flatMap(([name, on]) => (on === true || on?.length ? [name] : []));
  const waiting = signal<readonly Person[]>([]);
  const answer =
    (name: string) =>
    async (addresses: readonly string[]): Promise<void> => {
      called(name, ...waiting.value.flatMap(one => (addresses.includes(one.address) ? one.name : [])));
      waiting.value = waiting.value.filter(one => !addresses.includes(one.address));
    };
  const changeGroup = (id: string, more: Partial<ListedGroup>): void =>
    void (roster.groups = roster.groups.map(one => (one.id === id ? { ...one, ...more } : one)));
  let people: Colleague[] = [];
  let namesakes: Colleague[] = [];
  let overview = overviewOf(false);
  const club = { group: { id: CLUB, title: 'Rowing club' } };
  const yesterday = { created: Date.now() - DAY, expires: Date.now() + 6 * DAY };

  const roster: SampleNetwork['roster'] = {
    enter: more => {
      const settings = { messageDays: 365, fileDays: 0, quota: 500 * MB, largestFile: 100 * MB };
      access.value = 'private';
      people = colleaguesOf(more?.people ?? 42);
      network.value = {
        id: 'c1'.repeat(32),
        name: NAME,
        people: 42,
        role: 'member',
        settings,
        stored: 96 * MB,
        ...more,
      };
    },
    flood: () => void (overview = overviewOf(true)),
    ask: (...names) => void (waiting.value = names.map((name, i) => person(addressOf(800 + i), name))),
    addNamesake: () => {
      const first = people[3]!;
      const again = { ...first, person: person(addressOf(850), first.person.name), since: Date.now() - 2 * DAY };
      namesakes = [first, again];
      people = [...people, again];
      update({ people: people.length });
    },
    request: signal(undefined),
    groups: [
      listedGroup('General', 42, { id: CLUB, forEveryone: true, state: 'member' }),
      listedGroup('Boat repairs', 6, { admins: 0 }),
      listedGroup('Juniors', 17),
      listedGroup('Masters', 11, { state: 'banned' }),
      listedGroup('Race results', 29, { kind: 'channel' }),
    ],
    links: [
      link('group', { uses: 100 }, { ...club, ...yesterday, used: 9, joined: ROWERS.slice(0, 9) }),
      link('people', {}, { maker: ada, url: undefined, expires: Date.now() + 20 * HOUR }),
    ],
    offline: false,
  };
  const look = async (code: string): Promise<LinkPreview> => {
    const found = roster.offline
      ? ({ code: 'offline' } as const)
      : (CODES[code] ?? ({ code: 'link_invalid' } as const));
    if ('code' in found) throw new Refusal(found);
    return found;
  };
  const add = async (name: string, made: Link): Promise<Link> => {
    called(name, (made.expires - made.created) / DAY, made.uses);
    roster.links = [made, ...roster.links];
    return made;
  };
  const poster = (): Link | undefined => roster.links.find(({ leadsTo }) => leadsTo === 'poster');
  const invitedBy = (address: string): Person[] =>
    people.flatMap(({ person, invitedBy }) => (invitedBy?.address === address ? [person] : []));

  const admin: Admin = {
    overview: async () => overview,
    rename: async name => (called('renameNetwork', name), update({ name })),
    configure: async settings => {
      called('configure', JSON.stringify(settings));
      update({ settings: { ...network.value!.settings, ...settings } });
    },
    add: async added => {
      called('addToNetwork', ...added);
      overview = { ...overview, outsiders: overview.outsiders.filter(one => !added.includes(one.person.address)) };
    },
    approve: answer('approve'),
    decline: answer('decline'),
    setRole: async (address, role) => {
      called('setNetworkRole', address, role);
      people = people.map(one => (one.person.address === address ? { ...one, role } : one));
    },
    soleAdminGroups: async () => ['Committee', 'Family'].map(title => ({ id: title, title })),
    handOver: async (address, groups) => called('handOver', address, groups),
    leftovers: async address => {
      const isNode = overview.nodes.some(one => one.address === address);
      return {
        groups: [],
        invitees: invitedBy(address),
        usedLinks: isNode ? [] : roster.links.slice(0, 1),
        links: roster.links.slice(1, 2),
        nodes: isNode ? [{ address: addressOf(904), name: 'Shed' }] : [],
      };
    },
    remove: async (address, options) => {
      called('removeFromNetwork', address, ...flags(options));
      people = people.filter(one => one.person.address !== address);
      update({ people: people.length });
      return [];
    },
    removeNode: async (address, options) => {
      called('removeNode', ...flags(options));
      overview = {
        ...(options?.purge ? overviewOf(false) : overview),
        nodes: (options?.purge ? overviewOf(false) : overview).nodes.filter(one => one.address !== address),
      };
      return [];
    },
    previewUndo: async address => ({ back: [], gone: invitedBy(address) }),
    lostAccount: async address => ({
      earlier: [],
      wasAdmin: true,
      returnsAsAdmin: true,
      hasLiveLink: true,
      followers: [],
      invitees: invitedBy(address).map(person => ({ person, since: Date.now() - HOUR })),
    }),
    replace: async (address, options) => (
      called('replaceAccount', address, ...(options?.remove ?? [])),
      link('people', {}, {})
    ),
    undoPurge: async ({ id }) => called('undoPurge', id),
    chatOf: async () => undefined,
    purge: async what => called('purge', JSON.stringify(what)),
  };

  return {
    access,
    newUrl: signal<string | undefined>(undefined),
    network,
    networkName: computed(() => network.value?.name),
    roster,
    admin: async () => admin,
    lostDevice: {
      lockOut: async () => called('lockOut'),
      added: async () => [],
      dismiss: async () => called('dismissLockOut'),
      accept: async ({ now }) => chatWith(now),
      replaceIn: async (chat, { now }) => called('replaceIn', chat, now.address),
    },
    joining: {
      pending,
      request: roster.request,
      readCode,
      look,
      isNameTaken: async (_, name) => name === ada.name,
      join: async (code, name, { founding } = {}) => {
        const { chat, leadsTo } = await look(code);
        if (code === 'full') throw new Refusal({ code: 'link_ended', reason: 'group_full', ask: ada });
        called('join', code);
        if (name) await begin(name);
        if (code === 'first') roster.enter({ name: 'Parley', people: 1, role: 'admin' });
        if (founding?.name) await admin.rename(founding.name);
        if (code === 'poster') roster.request.value = { network: NAME, state: 'waiting' };
        pending.value = undefined;
        return leadsTo === 'person' ? chatWith(ada) : chat;
      },
      dismiss: () => void (pending.value = undefined),
    },
    links: {
      forGroup: (id, options) =>
        add('forGroup', link('group', { uses: 100, ...options }, { group: { id, title: '' } })),
      forNetwork: options => add('forNetwork', link('people', options ?? {})),
      poster: async () => poster()?.url,
      forPoster: async () => poster() ?? add('forPoster', link('poster', { days: Infinity, uses: Infinity })),
      forNode: () => add('forNode', link('node', { days: 1 })),
      list: async chat => roster.links.filter(one => !chat || one.group?.id === chat),
      revoke: async ({ id, used }, options) => {
        if (used > 200 && !options?.removeInvitees && !options?.confirmed)
          throw new Refusal({ code: 'many_joins', count: used });
        called('revoke', ...flags(options));
        roster.links = roster.links.filter(one => one.id !== id);
      },
    },
    listed: {
      list: async () => roster.groups,
      join: async id => {
        called('joinListed', roster.groups.find(one => one.id === id)!.title);
        changeGroup(id, { state: 'member' });
      },
      create: async (...args) => (called('createListed', ...args), CLUB),
      setForEveryone: async (id, forEveryone) => (
        called('setForEveryone', forEveryone),
        changeGroup(id, { forEveryone })
      ),
      arrive: async () => ((roster.request.value = undefined), CLUB),
    },
    colleagues: {
      waiting,
      namesakes: async () => namesakes.map(one => ({ ...one, active: one.since + DAY })),
      find: async ({ text = '', adminsOnly, order = 'name', limit }) => {
        const compare = {
          name: (a: Colleague, b: Colleague) => a.person.name.localeCompare(b.person.name),
          joined: (a: Colleague, b: Colleague) => b.since - a.since,
          stored: (a: Colleague, b: Colleague) => b.stored! - a.stored!,
        }[order];
        const all = people
          .filter(({ role }) => !adminsOnly || role === 'admin')
          .filter(({ person }) => person.name.toLowerCase().includes(text.toLowerCase()))
          .sort(compare);
        return { colleagues: all.slice(0, limit), total: all.length };
      },
      lockedOut: signal([]),
      dismissLockOut: address => called('dismissLockOut', address),
      previewLeave: async () => {
        const isSoleAdmin = network.peek()?.role === 'admin';
        const candidates = people.slice(1, 5).map(({ person }) => person);
        const groups = isSoleAdmin
          ? ['Committee', 'Juniors'].map((title, i) => ({
              id: title,
              title,
              candidates,
              successor: i ? candidates[0] : undefined,
            }))
          : [];
        return { isSoleAdmin, groups, hasFailedMessages: isSoleAdmin };
      },
      leave: async ({ deletesData }) => called('leaveClub', deletesData),
      dismissNotice: () => update({ shortened: undefined }),
    },
  };
}
