import type { JSX } from 'preact';
import type { NodeProblem } from '../../operator';
import german from '../../texts/problems.de.json';
import { fill, type Language, language } from '../shared/texts';
import { bytes, duration, moment } from './figures';
import { t } from './texts';

interface Words {
  readonly title: string;
  readonly reason?: string;
  readonly remedy: string;
}

/** Translations of the node's problem texts, which are in English. */
const TRANSLATIONS: { readonly [L in Language]?: { readonly [code: string]: Words } } = { de: german };

const SIZES = new Set(['free', 'min_free']);

/** Formats the values of a problem; the unit follows from each value's name. */
function figures(values: NodeProblem['values']): Record<string, string | number> {
  const write = (name: string, value: number): string | number => {
    if (name === 'port') return String(value);
    if (SIZES.has(name)) return bytes(value);
    return name.endsWith('_ms') ? duration(Math.abs(value)) : value;
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, write(name, value)]));
}

/** What is wrong, worst first, each with what to do about it. */
export function Problems({ problems }: { problems: readonly NodeProblem[] }): JSX.Element | null {
  if (problems.length === 0) return null;
  return (
    <ul class="problems">
      {problems.map(problem => (
        <li key={problem.code} class={problem.level}>
          <Problem problem={problem} />
        </li>
      ))}
    </ul>
  );
}

function Problem({ problem }: { problem: NodeProblem }): JSX.Element {
  const known = TRANSLATIONS[language.value]?.[problem.code];
  const inEnglish = (text: string): JSX.Element => <span lang="en">{text}</span>;
  return (
    <>
      <h2>
        {known?.title ?? inEnglish(problem.title)}
        {problem.since !== null && (
          <span class="small quiet"> {t('problem.since', { time: moment(problem.since) })}</span>
        )}
      </h2>
      <p>{known?.reason ? fill(known.reason, figures(problem.values)) : inEnglish(problem.reason)}</p>
      <p>
        <strong>{t('remedy')}:</strong> {known?.remedy ?? inEnglish(problem.remedy)}{' '}
        {problem.help && <a href={`./${problem.help.replace(/^\//, '')}`}>{t('problem.help')}</a>}
      </p>
    </>
  );
}
