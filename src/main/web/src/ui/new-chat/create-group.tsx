import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Address } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { PeoplePicker } from '../shared/people-picker';
import { useParley } from '../shared/context';
import { Page } from '../components/page';
import { replace } from '../shared/route';
import { t } from '../shared/texts';

/** The form that creates a group or a channel. */
export function CreateGroup({ kind }: { kind: 'group' | 'channel' }): JSX.Element {
  const parley = useParley();
  const id = useId();
  const [title, setTitle] = useState('');
  const [people, setPeople] = useState<readonly Address[]>([]);
  const { busy, problem, run } = useAction();
  const create = async (): Promise<void> =>
    replace({ at: 'chat', chat: await parley.groups.create(kind, title.trim(), people) });
  return (
    <Page title={t(`${kind}.new`)}>
      <form
        onSubmit={event => {
          event.preventDefault();
          void run(create);
        }}
      >
        <p class="quiet">{t(`${kind}.text`)}</p>
        <label for={id}>{t('title')}</label>
        <input
          id={id}
          required
          maxLength={64}
          autocomplete="off"
          value={title}
          onInput={event => setTitle(event.currentTarget.value)}
        />
        <PeoplePicker chosen={people} onChange={setPeople} />
        <button class="main" disabled={busy}>
          {t('create')}
        </button>
        <ErrorMessage of={problem} />
      </form>
    </Page>
  );
}
