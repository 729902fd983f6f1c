import type { Problem } from '../../../../model';
import { describeProblem } from '../../../shared/descriptions';
import { t } from '../../../shared/operator-texts';

const REASONS = ['wrong_code', 'exists', 'not_found', 'in_settings'] as const;

/** Why the node refused a request: translated if the reason is known, otherwise in the node's own words. */
export function describeRefusal(problem: Problem): string {
  if (problem.code !== 'refused') return describeProblem(problem);
  const reason = REASONS.find(one => one === problem.reason);
  return reason ? t(`refused.${reason}`) : problem.detail;
}
