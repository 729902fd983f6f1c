import type { JSX } from 'preact';
import type { Message, Problem } from '../../model';
import { useParley } from '../shared/context';
import { CopyButton } from '../shared/copy-button';
import { Sheet } from '../components/sheet';
import { FlagRow } from '../components/flag';
import { Name } from '../shared/person';
import { t } from '../shared/texts';
import { exact } from '../shared/time';
import { describeDelivery, names, describeProblem } from '../shared/descriptions';

/** The author, time and delivery state of a message. */
export function MessageDetails({ message, onClose }: { message: Message; onClose: () => void }): JSX.Element {
  const { author, delivery: state } = message;
  return (
    <Sheet title={t('details')} onClose={onClose}>
      <dl>
        <dt>{t('message.author')}</dt>
        <dd>
          <Name person={author} />
          <FlagRow address={author.address} />
          <code>{author.address}</code>
        </dd>
        <dt>{t('message.time')}</dt>
        <dd>{exact(message.time)}</dd>
        {state && (
          <>
            <dt>{t('message.state')}</dt>
            <dd>
              {describeDelivery(state, false)}
              {state.state === 'read' && state.by.length > 0 && <p>{names(state.by)}</p>}
              {state.state === 'failed' && <Reason problem={state.problem} />}
            </dd>
          </>
        )}
        <dt>{t('message.encryption')}</dt>
        <dd>{t(message.encrypted ? 'encrypted' : 'unencrypted')}</dd>
        <dt>{t('message.id')}</dt>
        <dd>
          <code>{message.id}</code>
        </dd>
      </dl>
    </Sheet>
  );
}

function Reason({ problem }: { problem: Problem }): JSX.Element {
  const parley = useParley();
  if (problem.code !== 'refused') return <p>{describeProblem(problem)}</p>;
  const report = [problem.detail, problem.requestId, parley.report()].join('\n');
  return (
    <>
      <p>
        {describeProblem(problem)} <code>{problem.detail}</code>
      </p>
      <CopyButton text={report} label={t('help.report')} />
    </>
  );
}
