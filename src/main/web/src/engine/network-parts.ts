/** The engine's interface for links and private networks. Only what the first screen needs is loaded with it. */
import { computed, signal } from '@preact/signals';
import type { Access, Parley } from '../model';
import { activeUser, tolerate } from './base/errors';
import type { Device } from './device';
import { lostRequestsIn } from './features/network/lost-requests';
import { codeIn, type PendingLink } from './features/network/pending-link';
import { isLoginChallenge } from './sync/node/login';

const ASK_AGAIN_MS = 3_000;

type NetworkParts = Pick<
  Parley,
  | 'access'
  | 'newUrl'
  | 'network'
  | 'networkName'
  | 'joining'
  | 'links'
  | 'listed'
  | 'colleagues'
  | 'lostDevice'
  | 'admin'
>;

export function networkParts(device: Device, link: PendingLink): NetworkParts {
  const stored = device.store.tables.network;
  const user = () => activeUser(device.user.peek());
  const joiner = async () => new (await import('./features/network/invite-joiner')).InviteJoiner(device);
  const links = async () => new (await import('./features/network/links')).LinkActions(user());
  const colleagues = async () => new (await import('./features/network/colleagues')).ColleagueActions(user());

  const listed = async () => new (await import('./features/listed/actions')).ListedActions(user());
  const lost = async () => new (await import('./features/succession/actions')).LostDeviceActions(device);
  const admin = async () => new (await import('./features/network/admin')).AdminActions(user());
  const answered = signal<Access | undefined>(undefined);
  const newUrl = signal<string | undefined>(undefined);
  /** Fetches the node's access mode before sign-in. Afterwards, the connection keeps it up to date. */
  async function fetchAccess(): Promise<void> {
    if (device.phase.peek() === 'ready' || device.phase.peek() === 'removed') return;
    const info = await fetch(new URL('node', device.base).href, { cache: 'no-store', redirect: 'manual' })
      .then(response => {
        if (!device.env.isSelfHosted) device.env.isLoginRequired.value = isLoginChallenge(response);
        return response.ok ? response.json() : undefined;
      })
      .catch(() => undefined);
    if (info) answered.value = info.access;
    else device.env.after(ASK_AGAIN_MS, () => void fetchAccess());
    if (info?.former_urls)
      newUrl.value = await import('./sync/node/node-list')
        .then(({ newUrlIn }) => newUrlIn(device.env, info, device.base.href))
        .catch(tolerate(device.env));
  }
  void fetchAccess();

  return {
    access: computed(() => stored.get('current')?.access ?? answered.value),
    newUrl,
    network: computed(() => (device.user.value?.isOutside.value ? undefined : stored.get('current')?.roster)),
    networkName: computed(() => stored.get('current')?.roster?.name),
    joining: {
      pending: link.code,
      request: computed(() => {
        const present = device.user.value;
        const { asked, roster } = stored.get('current') ?? {};
        const refusal = present?.status.value.problems.find(problem => problem.code === 'not_invited');
        // Another device of the user may have sent the join request.
        const isOpen = asked !== undefined || (refusal?.waiting && device.store.tables.chat.ids.value.length === 0);
        if (!isOpen) return undefined;
        const isPending = refusal && (refusal.waiting || lostRequestsIn(stored.get('current'), refusal).length > 0);
        const state = refusal ? (isPending ? 'waiting' : 'declined') : roster ? 'approved' : 'waiting';
        return { network: asked ?? '', state };
      }),
      readCode: codeIn,
      look: async code => (await joiner()).look(code),
      isNameTaken: async (...args) => (await joiner()).isNameTaken(...args),
      async join(code, name, options) {
        const chat = await (await joiner()).join(code, name, options);
        if (link.code.peek() === code) link.code.value = undefined;
        return chat;
      },
      dismiss: () => void (link.code.value = undefined),
    },
    links: {
      forGroup: async (...args) => (await links()).forGroup(...args),
      forNetwork: async (...args) => (await links()).forNetwork(...args),
      poster: async () => (await links()).poster(),
      forPoster: async () => (await links()).forPoster(),
      forNode: async () => (await links()).forNode(),
      list: async (...args) => (await links()).list(...args),
      revoke: async (...args) => (await admin()).revokeLink(...args),
    },
    listed: {
      list: async () => (await listed()).list(),
      join: async (...args) => (await listed()).join(...args),
      create: async (...args) => (await listed()).create(...args),
      setForEveryone: async (...args) => (await listed()).setForEveryone(...args),
      arrive: async () => (await joiner()).arrive(code => (link.code.value = code)),
    },
    colleagues: {
      waiting: computed(() => {
        const present = device.user.value;
        return present?.waiting.value.map(address => present.people.at(address).value) ?? [];
      }),
      namesakes: async () => (await colleagues()).namesakes(),
      find: async (...args) => (await colleagues()).find(...args),
      lockedOut: computed(() => {
        const present = device.user.value;
        return present?.successors.withoutLink(present.clock).map(key => present.people.show(key, true)) ?? [];
      }),
      dismissLockOut: key =>
        user().session.background(user().people.change(key, old => ({ ...old, isLockOutDismissed: true }))),
      previewLeave: async () => (await colleagues()).previewLeave(),
      leave: async (...args) => (await colleagues()).leave(...args),
      dismissNotice: () => user().session.background(user().network.dismissNotice()),
    },
    lostDevice: {
      lockOut: async () => (await lost()).lockOut(),
      added: async () => (await lost()).added(),
      dismiss: async () => (await lost()).dismiss(),
      accept: async (...args) => (await lost()).accept(...args),
      replaceIn: async (...args) => (await lost()).replaceIn(...args),
    },
    admin,
  };
}
