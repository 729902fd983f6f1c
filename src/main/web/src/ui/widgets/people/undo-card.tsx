import type { JSX } from 'preact';
import type { Person } from '../../../model';
import type { UndoPreview } from '../../../succession';
import { Card, Row } from '../../components/row';
import { names } from '../../shared/descriptions';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';

/** The maximum number of people that the preview lists by name. */
const MAX_NAMES = 30;

function listed(people: readonly Person[]): string {
  if (people.length <= MAX_NAMES) return names(people) || t('nobody');
  return t('revert.more', {
    names: people.slice(0, MAX_NAMES).map(nameOf).join(', '),
    count: people.length - MAX_NAMES,
  });
}

/** Shows who comes back and who is removed if an admin's changes are reverted. */
export const UndoCard = ({ back, gone }: UndoPreview): JSX.Element => (
  <Card>
    <Row icon="addPerson" label={t('revert.back')} detail={listed(back)} />
    <Row icon="ban" label={t('revert.gone')} detail={listed(gone)} />
  </Card>
);
