import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Person } from '../../../model';
import { Confirm } from '../../components/confirm';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';

interface Props {
  person: Person;
  onBlocked?: () => void;
  onClose: () => void;
}

export function ConfirmBlock({ person, onBlocked, onClose }: Props): JSX.Element {
  const { people } = useParley();
  // Capture the name now, since blocking hides it.
  const [name] = useState(nameOf(person));
  const block = async (): Promise<void> => {
    await people.block(person.address);
    onBlocked?.();
    showToast(t('details.block.done', { name }));
  };
  return (
    <Confirm
      title={t('details.block.title', { name })}
      text={t('details.block.text')}
      action={t('details.block.action')}
      danger
      onConfirm={block}
      onClose={onClose}
    />
  );
}
