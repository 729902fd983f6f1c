import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, ChatId } from '../../model';
import { Button } from '../components/button';
import { Field } from '../components/field';
import { Page } from '../components/page';
import { Card } from '../components/row';
import { SwitchRow } from '../components/switch';
import { showToast } from '../components/toast';
import { HistorySwitch } from '../details/history-switch';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { describeProblem } from '../shared/descriptions';
import { problemOf } from '../shared/errors';
import { PeoplePicker } from '../shared/people-picker';
import { startOver } from '../shared/route';
import { t } from '../shared/texts';

export function CreateGroup(): JSX.Element {
  const parley = useParley();
  const [title, setTitle] = useState('');
  const [people, setPeople] = useState<readonly Address[]>([]);
  const [wantsListed, setWantsListed] = useState(true);
  const [adminsOnly, setAdminsOnly] = useState(false);
  const [forEveryone, setForEveryone] = useState(false);
  const [chosenHistory, setHistory] = useState<boolean>();
  const [lacksTitle, setLacksTitle] = useState(false);
  const { busy, problem, run } = useAction();
  const network = parley.network.value;
  const isListed = network !== undefined && wantsListed;
  const history = chosenHistory ?? (isListed || adminsOnly);
  const found = async (): Promise<ChatId> => {
    const kind = adminsOnly ? 'channel' : 'group';
    if (!isListed) return parley.groups.create(kind, title.trim(), people, history);
    const chat = await parley.listed.create(kind, title.trim(), history);
    // The group exists by now. An error on this page would make the user create a second one.
    if (forEveryone)
      await parley.listed.setForEveryone(chat, true).catch(error => showToast(describeProblem(problemOf(error))));
    return chat;
  };
  const create = (): void => {
    setLacksTitle(!title.trim());
    if (!title.trim()) return document.getElementById('group-name')!.focus();
    void run(async () => startOver({ at: 'chat', chat: await found() }));
  };
  const footer = (
    <>
      <ErrorMessage of={problem} />
      <Button look="main" disabled={busy} onClick={create}>
        {t('create.group.submit')}
      </Button>
    </>
  );
  return (
    <Page title={t('create.group')} footer={footer}>
      <div class="group-name">
        <Field
          id="group-name"
          label={t('create.group.name')}
          required
          maxLength={64}
          value={title}
          onInput={setTitle}
        />
        <p class="error-message alarm" role="alert">
          {lacksTitle && !title.trim() && t('create.noName')}
        </p>
        <small class="card-hint">{t(isListed ? 'create.listed.text' : 'create.group.text')}</small>
      </div>
      <Card>
        {network && (
          <SwitchRow
            icon="globe"
            label={t('listed.open')}
            detail={t(isListed ? 'create.listed.on' : 'create.listed.off')}
            checked={isListed}
            onChange={setWantsListed}
          />
        )}
        {isListed && network.role === 'admin' && (
          <SwitchRow
            icon="addPerson"
            label={t('listed.everyone')}
            detail={t('listed.everyone.text')}
            checked={forEveryone}
            onChange={setForEveryone}
          />
        )}
        <SwitchRow
          icon="channel"
          label={t('create.announcements')}
          detail={t('create.announcements.text')}
          checked={adminsOnly}
          onChange={setAdminsOnly}
        />
        <HistorySwitch isOn={history} onChange={setHistory} />
      </Card>
      {!isListed && <PeoplePicker chosen={people} onChange={setPeople} />}
    </Page>
  );
}
