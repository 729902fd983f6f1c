import type { Network } from '../../network';
import { present } from '../components/modal';
import { lazy } from '../shared/lazy';

const InviteSheet = lazy(async () => (await import('./invite-sheets')).InviteSheet);
const NetworkInviteSheet = lazy(async () => (await import('./invite-sheets')).NetworkInviteSheet);
const PasteSheet = lazy(async () => (await import('./invite-sheets')).PasteSheet);

export const showInviteSheet = (): void => present(close => <InviteSheet onClose={close} />);

export const showNetworkInviteSheet = (network: Network): void =>
  present(close => <NetworkInviteSheet network={network} onClose={close} />);

export const showPasteSheet = (): void => present(close => <PasteSheet onClose={close} />);
