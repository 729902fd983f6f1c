/** The setting for disappearing messages, in the details of a chat. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Chat } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { RadioRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { exactDuration } from '../../shared/units';
import { canReply } from '../../widgets/messages/read-only';

const HOUR = 3_600;
const DAY = 24 * HOUR;
/** The selectable timers for disappearing messages, in seconds. */
const TIMERS = [28 * DAY, 7 * DAY, DAY, 8 * HOUR, HOUR, 300, 30];

const describe = (seconds: number): string => (seconds > 0 ? exactDuration(seconds) : t('timer.off'));

export function TimerRow({ chat }: { chat: Chat }): JSX.Element {
  const open = (): void => present(close => <TimerSheet chat={chat} onClose={close} />);
  return <Row icon="timer" label={t('timer')} detail={describe(chat.conversation.value.timer)} arrow onClick={open} />;
}

function TimerSheet({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const parley = useParley();
  const { timer, kind, role } = chat.conversation.value;
  const [chosen, setChosen] = useState(timer);
  const { busy, problem, run } = useAction();
  const needsAdmin = kind !== 'dialog' && role !== 'admin';
  const note = <small class="inset">{t('timer.note')}</small>;
  if (needsAdmin || !canReply({ parley, chat })) {
    const state = timer > 0 ? t('timer.after', { time: exactDuration(timer) }) : t('timer.isOff');
    return (
      <Sheet title={t('timer')} text={state} onClose={onClose}>
        {needsAdmin && <p class="centered">{t('timer.adminsOnly')}</p>}
        {timer > 0 && note}
      </Sheet>
    );
  }
  // Another app may have set a time that is not among the usual ones.
  const offered = [...new Set([0, ...TIMERS, timer])];
  // The timer is saved explicitly, since each arrow key press would otherwise add a notice to the chat.
  const save = async (): Promise<void> => {
    if (chosen !== timer) await chat.setTimer(chosen);
    onClose();
  };
  return (
    <Sheet title={t('timer')} text={t('timer.text')} onClose={onClose}>
      <div role="radiogroup" aria-label={t('timer')}>
        <Card>
          {offered.map(seconds => (
            <RadioRow
              key={seconds}
              group="timer"
              label={describe(seconds)}
              checked={seconds === chosen}
              onChange={() => setChosen(seconds)}
            />
          ))}
        </Card>
      </div>
      {note}
      <div class="sheet-footer stack">
        <ErrorMessage of={problem} />
        <Button look="main" aria-disabled={busy} onClick={() => void run(save)}>
          {t('save')}
        </Button>
      </div>
    </Sheet>
  );
}
