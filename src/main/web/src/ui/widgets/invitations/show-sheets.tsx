import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';

const InviteSheet = lazy(async () => (await import('./invite-sheets')).InviteSheet);
const PasteSheet = lazy(async () => (await import('./invite-sheets')).PasteSheet);

export const showInviteSheet = (): void => present(close => <InviteSheet onClose={close} />);

export const showPasteSheet = (): void => present(close => <PasteSheet onClose={close} />);
