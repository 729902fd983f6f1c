import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { pageBase } from '../../../base-url';
import { sleep } from '../../../engine/base/environment';
import type { PushTest } from '../../../model';
import { Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { pageEnvironment } from '../../shared/environment';
import { problemOf } from '../../shared/errors';
import { t } from '../../shared/texts';
import { expectTestPush, takeTestMarker } from './test-push';

const ARRIVAL_MS = 20_000;

/** A text to show, or the wait for a push that the service at `host` has accepted. */
type Progress = string | { readonly step: 'accepted' | 'late'; readonly host: string };

function describeFailure({ host, result, status, reason }: PushTest): string {
  if (result === 'unreachable') return t('notifications.test.unreachable', { host });
  return t('notifications.test.refused', { host, reason: result === 'gone' ? '410' : `${status} ${reason}`.trim() });
}

/** Sends a push from the server to this device, and says how far it got. */
export function TestRow(): JSX.Element {
  const parley = useParley();
  const [progress, setProgress] = useState<Progress>();
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);

  const test = async (): Promise<void> => {
    running.current?.abort();
    const end = (running.current = new AbortController());
    const say = (next: Progress): void => void (end.signal.aborted || setProgress(next));
    const fail = async (text: string): Promise<void> => {
      say(text);
      await takeTestMarker(pageBase(), pageEnvironment.now());
    };
    say(t('notifications.test.sending'));
    try {
      await expectTestPush(pageBase(), pageEnvironment.now(), end.signal, () => {
        say(t('notifications.test.arrived'));
        end.abort();
      });
      const answer = await parley.testPush();
      if (answer.result !== 'sent') return await fail(describeFailure(answer));
      say({ step: 'accepted', host: answer.host });
      await sleep(pageEnvironment, ARRIVAL_MS, end.signal);
      say({ step: 'late', host: answer.host });
    } catch (error) {
      await fail(describeProblem(problemOf(error)));
    }
  };
  const isOffline = parley.connection.value.state === 'offline';
  const detail =
    typeof progress === 'object'
      ? t(`notifications.test.${isOffline ? 'offline' : progress.step}`, { host: progress.host })
      : progress;
  return (
    <Row
      icon="send"
      label={t('notifications.test')}
      detail={<span role="status">{detail}</span>}
      onClick={() => void test()}
    />
  );
}
