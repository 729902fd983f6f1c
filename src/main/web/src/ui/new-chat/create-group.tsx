import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address } from '../../model';
import { Button } from '../components/button';
import { Field } from '../components/field';
import { Page } from '../components/page';
import { Card } from '../components/row';
import { HistorySwitch } from '../details/history-switch';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { PeoplePicker } from '../shared/people-picker';
import { startOver } from '../shared/route';
import { t } from '../shared/texts';

/** The page that creates a group or a channel. */
export function CreateGroup({ kind }: { kind: 'group' | 'channel' }): JSX.Element {
  const parley = useParley();
  const [title, setTitle] = useState('');
  const [people, setPeople] = useState<readonly Address[]>([]);
  const [history, setHistory] = useState(kind === 'channel');
  const [lacksTitle, setLacksTitle] = useState(false);
  const { busy, problem, run } = useAction();
  const create = (): void => {
    setLacksTitle(!title.trim());
    if (!title.trim()) return document.getElementById('group-name')!.focus();
    void run(async () =>
      startOver({ at: 'chat', chat: await parley.groups.create(kind, title.trim(), people, history) }),
    );
  };
  const footer = (
    <>
      <ErrorMessage of={problem} />
      <Button look="main" disabled={busy} onClick={create}>
        {t(`create.${kind}.submit`)}
      </Button>
    </>
  );
  return (
    <Page title={t(`create.${kind}`)} footer={footer}>
      <div class="group-name">
        <Field
          id="group-name"
          label={t(`create.${kind}.name`)}
          required
          maxLength={64}
          value={title}
          onInput={setTitle}
        />
        <p class="error-message alarm" role="alert">
          {lacksTitle && !title.trim() && t('create.noName')}
        </p>
        <small class="card-hint">{t(`create.${kind}.text`)}</small>
      </div>
      <Card>
        <HistorySwitch isOn={history} onChange={setHistory} />
      </Card>
      <PeoplePicker chosen={people} onChange={setPeople} />
    </Page>
  );
}
