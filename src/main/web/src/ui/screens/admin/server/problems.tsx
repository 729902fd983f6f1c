import type { JSX } from 'preact';
import type { NodeProblem, RecoveryCheck } from '../../../../operator';
import { useParley } from '../../../shared/context';
import { t } from '../../../shared/operator-texts';
import { nameOf } from '../../../shared/person';
import { fill } from '../../../shared/texts';
import { useLoad } from '../../../shared/use-load';
import { BoardCard, HelpLink } from './board';
import { moment } from './figures';
import { ToneIcon } from './tone';

const TONES = { error: 'alarm', warning: 'warn', note: 'quiet', ok: 'calm' } as const;

/** Renders a node's problem text, which is always English, as in its log and in the documentation. */
const inEnglish = (text: string): JSX.Element => (
  <bdi lang="en">{text.split('`').map((part, index) => (index % 2 ? <code key={index}>{part}</code> : part))}</bdi>
);

/** Lists the node's health problems with their remedies, most severe first. */
export function Problems({ problems }: { problems: readonly NodeProblem[] }): JSX.Element | null {
  if (problems.length === 0) return null;
  return (
    <BoardCard title={t(problems.every(({ level }) => level === 'note') ? 'problem.notes' : 'problem.title')}>
      <ul class="node-problems">
        {problems.map(problem => (
          <Problem key={problem.code} problem={problem} />
        ))}
      </ul>
    </BoardCard>
  );
}

function Problem({ problem }: { problem: NodeProblem }): JSX.Element {
  const { people } = useParley();
  const address = /\b0x[0-9a-f]{40}\b/.exec(problem.reason)?.[0];
  const { value: person } = useLoad(async () => (address ? people.lookUp(address) : undefined), [address]);
  const reason = person?.name
    ? problem.reason.replaceAll(person.address, () =>
        fill('{name} ({address})', { name: nameOf(person), address: person.address }),
      )
    : problem.reason;
  return (
    <li>
      <ToneIcon tone={TONES[problem.level]} label={t(`problem.${problem.level}`)} />
      <div>
        <h3>{inEnglish(problem.title)}</h3>
        {problem.since !== null && <small>{t('problem.since', { time: moment(problem.since) })}</small>}
      </div>
      <p>{inEnglish(reason)}</p>
      <Remedy text={problem.remedy} help={problem.help} />
    </li>
  );
}

/** Lists the disaster recovery checks, each with the step that fixes it. */
export function Survival({ facts }: { facts: readonly RecoveryCheck[] }): JSX.Element | null {
  if (facts.length === 0) return null;
  return (
    <BoardCard title={t('survival.title')}>
      <ul class="node-problems">
        {facts.map(({ code, risk, text, step, help }) => (
          <li key={code}>
            <ToneIcon tone={TONES[risk]} label={t(`problem.${risk}`)} />
            <div>
              <h3>{t(`survival.${code}`)}</h3>
              <small>{inEnglish(text)}</small>
            </div>
            {step && <Remedy text={step} help={help} />}
          </li>
        ))}
      </ul>
    </BoardCard>
  );
}

function Remedy({ text, help }: { text: string; help: string | null }): JSX.Element {
  return (
    <p class="inset">
      <b>{t('problem.remedy')}</b> {inEnglish(text)} {help && <HelpLink path={help}>{t('problem.help')}</HelpLink>}
    </p>
  );
}
