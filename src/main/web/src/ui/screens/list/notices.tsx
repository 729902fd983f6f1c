import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Parley, Problem } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { Button } from '../../components/button';
import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';
import { Strip } from '../../components/strip';
import { mustStayOpen } from '../../shared/background-sync';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { currentTime } from '../../shared/environment';
import { isOutside } from '../../shared/membership';
import { offers } from '../../shared/offers';
import { snoozeReminder } from '../../shared/recovery-words';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { useConnectionTrouble } from '../../shared/use-connection';
import { ElsewhereStrip } from '../../widgets/club/elsewhere';
import { showPasteSheet } from '../../widgets/invitations/show-sheets';
import { SetupRow } from '../../widgets/notifications/setup-row';
import { copyDiagnostics } from '../../widgets/status/diagnostics';
import { LoginStrip } from '../../widgets/status/login-strip';
import { SendingStrip } from '../../widgets/status/sending-strip';
import { FetchProgress, MissingStrip } from './backfill';
import { LockedOutStrip, LockOutStrip, QuotaStrip, RetentionStrip } from './club-strips';
import { DismissLink } from './dismiss-link';

const NewDevice = lazy(async () => (await import('./new-device')).NewDevice);
const Transfers = lazy(async () => (await import('../settings/account/transfers')).Transfers);
const RenewKeys = lazy(async () => (await import('../settings/account/renew-keys')).RenewKeys);

/** The connection banner. It is not a live region, since `ConnectionAnnouncer` informs screen readers. */
function ConnectionStrip(): JSX.Element | null {
  const trouble = useConnectionTrouble();
  if (trouble === 'offline' || mustStayOpen.value) return <SendingStrip isOffline={trouble === 'offline'} />;
  return trouble === 'updating' ? <Strip icon="refresh">{t('strip.updating')}</Strip> : null;
}

/** Announces a lost and a restored connection to screen readers, but not the retries in between. */
export function ConnectionAnnouncer(): JSX.Element {
  const isLive = useParley().connection.value.state === 'live';
  const isOffline = useConnectionTrouble() === 'offline';
  const said = useRef('');
  if (isOffline) said.current = t('strip.offline');
  else if (isLive && said.current) said.current = t('strip.online.spoken');
  return (
    <p class="visually-hidden" aria-live="polite">
      {said.current}
      {mustStayOpen.value && ` ${t('unsent.keepOpen')}`}
    </p>
  );
}

/**
 * The notices above the chats, the most urgent first. The style sheet shows only the first, so each must be one element.
 * Those that the user cannot dismiss or wait out come last, unless they keep Parley from working or the
 * account is at risk.
 */
export function Notices(): JSX.Element {
  const parley = useParley();
  const update = !UI_FEATURES.some(one => one.defersUpdate?.(parley)) && parley.update.value;
  const { elsewhere } = parley.connection.value;
  const newDevice = offers('accountManagement') && parley.devices.all.value.find(({ isNew }) => isNew);
  // After a lock-out, its own strip leads to the new words.
  const isDue =
    offers('accountManagement') &&
    parley.me.value?.copyDue &&
    !parley.me.value.lockOut &&
    !isOutside(parley) &&
    parley.settings.value.remindAfter <= currentTime();
  // After the user's own lock-out, the denied access is no problem.
  const isLockingOut = ['running', 'waiting'].includes(parley.me.value?.lockOut ?? '');
  const problems = parley.problems.value.filter(one => !(isLockingOut && one.code === 'not_invited' && one.replaced));
  const reminderActions = (
    <>
      <DismissLink label={t('strip.later')} onDismiss={() => snoozeReminder(parley)} />
      <Button look="link" onClick={() => go({ at: 'settings', page: 'words' })}>
        {t('strip.words.save')}
      </Button>
    </>
  );
  return (
    <div class="notices">
      {parley.devices.transfers.value.length > 0 && <Transfers />}
      {newDevice && <NewDevice device={newDevice} />}
      {problems.map(problem =>
        problem.code === 'login_required' ? (
          <LoginStrip key={problem.code} />
        ) : (
          <Strip key={problem.code} urgent actions={remedy(problem, parley)}>
            {describeProblem(problem)}
          </Strip>
        ),
      )}
      {elsewhere?.isHomeRemoved && <ElsewhereStrip of={elsewhere} />}
      <ConnectionStrip />
      <LockOutStrip />
      <FetchProgress />
      <LockedOutStrip />
      <MissingStrip />
      <RetentionStrip />
      {update && (
        <Strip
          icon="download"
          actions={
            <Button look="link" onClick={update}>
              {t('failed.reload')}
            </Button>
          }
        >
          {t('strip.version')}
        </Strip>
      )}
      {isDue && (
        <Strip icon="buoy" actions={reminderActions}>
          {t('strip.words')}
        </Strip>
      )}
      {elsewhere && !elsewhere.isHomeRemoved && <ElsewhereStrip of={elsewhere} />}
      <QuotaStrip />
      <SetupRow />
    </div>
  );
}

function remedy(problem: Problem, parley: Parley): JSX.Element | undefined {
  const { code } = problem;
  if (code === 'unexpected' || code === 'storage_lost' || code === 'op_failed')
    return (
      <>
        <Button look="link" onClick={() => copyDiagnostics(parley)}>
          {t('diagnostics')}
        </Button>
        <Button look="link" onClick={() => location.reload()}>
          {t('failed.reload')}
        </Button>
      </>
    );
  if (code === 'not_invited' && !problem.waiting && offers('invitations'))
    return (
      <Button look="link" onClick={showPasteSheet}>
        {t('paste')}
      </Button>
    );
  if ((code !== 'keys_replaced' && code !== 'keys_unknown') || !offers('accountManagement')) return undefined;
  return (
    <>
      {code === 'keys_replaced' && (
        <Button look="link" onClick={() => go({ at: 'settings', page: 'lost' })}>
          {t('strip.notMe')}
        </Button>
      )}
      <Button look="link" onClick={() => present(close => <RenewKeys onClose={close} />)}>
        {t('strip.fix')}
      </Button>
    </>
  );
}
