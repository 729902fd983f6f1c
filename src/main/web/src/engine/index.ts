/** The entry point of the engine: all state and logic of the web client, without the UI. */
import { computed } from '@preact/signals';
import { pageBase, scopedName } from '../base-url';
import type { Arrival, Connection, Parley, Problem } from '../model';
import type { Environment } from './base/environment';
import { activeUser } from './base/errors';
import { originOf } from './protocol/urls';
import { installWorker } from './browser/offline';
import { DEFAULT_SETTINGS } from './store/default-settings';
import { Device } from './device';
import { AccountActions } from './features/actions/account';
import { ChatActions } from './features/actions/chats';
import { PeopleActions } from './features/actions/people';
import { Search } from './views/search';
import { moveIn, removeWhenMoved } from './features/devices/moving';
import { endTransfer, transfersIn } from './features/devices/transfers';
import { networkParts } from './network-parts';
import { PendingLink } from './features/network/pending-link';
import { MAX_FILE_BYTES } from './protocol/files/item';
import { blockedPeople } from './store/persons';
import { CONNECTING, oneOfEachCode } from './store/status';
import { unprocessedIn } from './sync/unprocessed';

export { OutdatedClient, OutdatedDatabase } from './base/errors';

/** How many ids of unprocessed records the diagnostics list. */
const MAX_DIAGNOSED = 20;

/**
 * Opens the engine with the data in this browser.
 * @param base the node's base URL, which ends with a slash
 * @param name the name of the database
 */
export async function openParley(
  env: Environment,
  base = pageBase(),
  name = scopedName('parley', base),
): Promise<Parley> {
  const link = new PendingLink();
  const listeners = new Set<(arrival: Arrival) => void>();
  const device = await Device.open(env, name, base, arrival => listeners.forEach(listener => listener(arrival)));
  removeWhenMoved(device);
  const { db, tables } = device.store;
  const user = () => device.user.value;
  const account = new AccountActions(device);
  const search = new Search(user);
  // The group actions are loaded on first use, so that the first screen does not wait for them.
  const groups = async () => new (await import('./features/actions/groups')).GroupActions(user);
  const status = computed(() => user()?.status.value ?? CONNECTING);
  const reported = computed((): Problem[] => [
    ...(env.isLoginRequired.value ? [{ code: 'login_required' } as const] : []),
    ...status.value.problems,
    ...(user()?.room.isFull.value ? [{ code: 'storage_full' } as const] : []),
    ...(user()?.stores.value === false || db.state.value === 'deleted' ? [{ code: 'storage_failed' } as const] : []),
    ...(db.state.value === 'lost' ? [{ code: 'storage_lost' } as const] : []),
    ...(user()?.openChat.view.value?.problems ?? []),
  ]);
  const problems = computed(() => oneOfEachCode(reported.value));

  return {
    application: env.hosted?.application,
    phase: device.phase,
    me: computed(() => {
      const me = user()?.me.value;
      return me && { ...me, locked: device.locked.value };
    }),
    connection: computed((): Connection => {
      const { state, catchingUp, equal, messageDays } = status.value;
      const { away, homeRemoved, newUrl } = tables.nodes.get('current') ?? {};
      const url = away?.url ?? newUrl;
      const elsewhere = url
        ? {
            url,
            home: base.href,
            isHomeRemoved: homeRemoved === true,
            isNewUrl: url === newUrl,
            ...(env.isSelfHosted && { isSelfHosted: true }),
          }
        : undefined;
      return { state, catchingUp, messageDays, nodes: 1 + equal.length, origin: originOf(base), elsewhere };
    }),
    conversations: computed(() => user()?.conversations.main.value ?? []),
    isLoadingChats: computed(
      () =>
        user()?.isOutside.value === false && !tables.account.get('me')?.madeHere && !tables.node.get('current')?.listed,
    ),
    archived: computed(() => user()?.conversations.archived.value ?? []),
    contacts: computed(() => user()?.contacts.all.value ?? []),
    requests: computed(() => user()?.conversations.requests.value ?? []),
    blocked: computed(() => {
      const present = user();
      return present ? blockedPeople(present.session).map(key => present.people.show(key, true)) : [];
    }),
    hidden: computed(() => user()?.conversations.hidden.value ?? []),
    opened: computed(() => user()?.openChat.view.value),
    found: search.found,
    unsent: computed(() => user()?.unsent.value),
    settings: computed(() => ({ ...DEFAULT_SETTINGS, ...tables.settings.get('settings') })),
    backfill: {
      fetching: computed(() => user()?.progress.fetching.value),
      missing: computed(() => user()?.progress.missing),
      dismissMissing: () => user()?.progress.dismissMissing(),
    },
    problems,
    update: installWorker(
      env,
      computed(() => status.value.state === 'live'),
    ),
    account,
    chats: new ChatActions(user),
    devices: {
      all: computed(() => user()?.devices.value?.all.value ?? []),
      rename: async name => activeUser(user()).devices.peek()?.rename(name),
      forget: async id => activeUser(user()).devices.peek()?.forget(id),
      dismiss: async id => activeUser(user()).devices.peek()?.dismiss(id),
      transfers: computed(() => transfersIn(device.store)),
      move: computed(() => moveIn(device.store)),
      endTransfer: id => endTransfer(device.store, id),
    },
    files: {
      largest: computed(() => user()?.files.largest.value ?? MAX_FILE_BYTES),
      days: computed(() => user()?.files.days.value),
      usage: () => activeUser(user()).files.budget.usage(),
      clear: chat => activeUser(user()).files.budget.clear(chat),
      sent: async () => (await import('./views/sent-files')).largestSentFiles(activeUser(user())),
    },
    people: new PeopleActions(env, user, base),
    groups: {
      create: async (...args) => (await groups()).create(...args),
      add: async (...args) => (await groups()).add(...args),
      setRole: async (...args) => (await groups()).setRole(...args),
      remove: async (...args) => (await groups()).remove(...args),
      undo: async (...args) => (await groups()).undo(...args),
      keep: async (...args) => (await groups()).keep(...args),
      rename: async (...args) => (await groups()).rename(...args),
      setDescription: async (...args) => (await groups()).setDescription(...args),
      setHistory: async (...args) => (await groups()).setHistory(...args),
      setPicture: async (...args) => (await groups()).setPicture(...args),
      leave: async (...args) => (await groups()).leave(...args),
      recreate: async (...args) => (await groups()).recreate(...args),
      revokeOverdue: async chat => (await groups()).revokeOverdue(chat),
      trustSenior: async chat => (await groups()).trustSenior(chat),
    },
    ...networkParts(device, link),
    get features() {
      return activeUser(user()).features;
    },
    operate: async () => (await import('./features/operator')).operatorOf(activeUser(user()).session.api),
    countPeers: async () => (await activeUser(user()).session.api.node(true)).peers ?? 0,
    open: async id => user()?.openChat.open(id),
    close: () => user()?.openChat.close(),
    search: (text, filter) => search.search(text, filter),
    change: settings => void tables.settings.change('settings', old => ({ ...old, ...settings })),
    setPush: async on =>
      (await import('./features/push/subscription'))[on ? 'start' : 'stop'](activeUser(user()).session),
    testPush: async () => (await import('./features/push/subscription')).test(activeUser(user()).session),
    pauseConnection: () => user()?.pauseConnection(),
    onArrival(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    onOutdated: listener =>
      device.store.onMessages(({ chat, outdated }) => outdated.length > 0 && listener(chat, outdated)),
    idle: () => device.idle(),
    diagnostics() {
      const { version, state, catchingUp } = status.peek();
      const codes = problems.peek().map(({ code }) => code);
      const session = device.user.peek()?.session;
      const unprocessed = session ? tables.chat.peekAll().flatMap(chat => unprocessedIn(session, chat)) : [];
      const phase = device.phase.peek();
      return {
        version,
        phase,
        state,
        catchingUp,
        origin: originOf(base),
        problems: codes,
        unprocessed: unprocessed.slice(0, MAX_DIAGNOSED),
      };
    },
  };
}
