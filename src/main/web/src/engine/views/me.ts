/** The view model of the user's own account. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Me } from '../../model';
import { promptsForPersistence } from '../../workarounds';
import { base64, unbase64 } from '../base/bytes';
import { tolerate } from '../base/errors';
import { nameOf } from '../protocol/identity';
import { passkeysAt } from '../protocol/passkeys';
import { pictureUrl } from '../protocol/profile-picture';
import { invitationOf } from '../protocol/urls';
import type { Account } from '../store/documents';
import { publicUrlOf } from '../sync/node/failover';
import { identityOf, type People } from '../sync/people';
import type { Session } from '../sync/session';

function lockOutOf({ lockOut: plan, lockedOut }: Account): Me['lockOut'] {
  if (plan?.isLocked) return 'waiting';
  if (plan && !plan.byLink) return 'running';
  return lockedOut === true ? 'done' : lockedOut || undefined;
}

export function meOf(session: Session, people: People, end: AbortSignal): ReadonlySignal<Me> {
  const { account, person, chat, network, settings } = session.store.tables;
  /** Whether the browser has granted persistent storage. */
  const persists = signal(true);

  /** Chromium grants it only once the app is installed or may notify, so the request at sign-in is not enough. */
  async function requestPersistence(): Promise<void> {
    const storage = globalThis.navigator?.storage;
    if (!storage) return;
    const granted = promptsForPersistence() ? storage.persisted?.() : storage.persist?.();
    persists.value = (await granted?.catch(tolerate(session.env))) ?? false;
  }

  /**
   * The user should save the recovery words once a chat has a reply, or from the first chat if storage is not
   * persistent.
   */
  function copyDue(): Pick<Me, 'copyDue'> {
    const talks = chat.all().filter(({ accepted, last }) => accepted && last);
    if (talks.length === 0) return {};
    if (!persists.value) return { copyDue: 'may_forget' };
    return talks.some(({ answered }) => answered) ? { copyDue: 'answered' } : {};
  }

  const ask = (): void => session.background(requestPersistence());
  end.addEventListener('abort', computed(() => settings.get('settings')?.notify).subscribe(ask));
  globalThis.addEventListener?.('appinstalled', ask, { signal: end });
  return computed(() => {
    const me = account.getRequired('me');
    const { address, passkey, name, entropy, secondEntropy, push } = me;
    const lockOutState = lockOutOf(me);
    // An admin may have nobody who can replace a lost account, so a passkey is not enough.
    const isAdmin = network.get('current')?.roster?.role === 'admin';
    const needsWords = passkey?.areWordsSaved === false && isAdmin;
    const added = passkeysAt(identityOf(person.get(address)), new URL(session.api.base).hostname);
    const isPasskeyEnough = !isAdmin && added.some(({ isBackedUp }) => isBackedUp);
    const saved = !entropy && !secondEntropy && !needsWords;
    const picture = me.picture === undefined ? people.at(address).value.picture : pictureUrl(unbase64(me.picture));
    return {
      address,
      name: name ?? nameOf(identityOf(person.get(address))),
      ...(picture && { picture }),
      ...(passkey && { passkey }),
      ...(added.length > 0 && { hasAddedPasskey: true }),
      passkeyIds: [passkey?.id ?? '', ...added.map(({ id }) => base64(id))].filter(Boolean),
      locked: false,
      push,
      ...(lockOutState && { lockOut: lockOutState }),
      saved,
      ...(!saved && !isPasskeyEnough && copyDue()),
      invitation: invitationOf(address, new URL(publicUrlOf(session))),
    };
  });
}
