import type { JSX } from 'preact';
import type { NodeProblem } from '../../operator';
import { useParley } from '../shared/context';
import { nameOf } from '../shared/person';
import { fill, translation } from '../shared/texts';
import { useLoad } from '../shared/use-load';
import { BoardCard, HelpLink } from './board';
import { bytes, duration, moment } from './figures';
import { t } from './texts';
import { ToneIcon } from './tone';

const SIZES = new Set(['free', 'low_free', 'min_free']);

/** Formats the values of a problem; the unit follows from each value's name. */
function figures(values: NodeProblem['values']): Record<string, string | number> {
  const write = (name: string, value: number): string | number => {
    if (name === 'port') return String(value);
    if (SIZES.has(name)) return bytes(value);
    return name.endsWith('_ms') ? duration(Math.abs(value)) : value;
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, write(name, value)]));
}

const TONES = { error: 'alarm', warning: 'warn', note: 'quiet' } as const;

/** What is wrong, worst first, each with what to do about it. */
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
  /** A node describes its problems in English. */
  const translated = (part: 'title' | 'reason' | 'remedy', english: string): JSX.Element | string => {
    const text = translation.value[`nodeProblem.${problem.code}.${part}`];
    return typeof text === 'string' ? fill(text, figures(problem.values)) : <bdi lang="en">{english}</bdi>;
  };
  return (
    <li>
      <ToneIcon tone={TONES[problem.level]} label={t(`problem.${problem.level}`)} />
      <div>
        <h3>{translated('title', problem.title)}</h3>
        {problem.since !== null && <small>{t('problem.since', { time: moment(problem.since) })}</small>}
      </div>
      <p>{translated('reason', reason)}</p>
      <p class="inset">
        <b>{t('problem.remedy')}</b> {translated('remedy', problem.remedy)}{' '}
        {problem.help && <HelpLink path={problem.help}>{t('problem.help')}</HelpLink>}
      </p>
    </li>
  );
}
