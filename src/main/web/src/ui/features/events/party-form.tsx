import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isInParty, isSameName } from '../../../engine/features/events/answers';
import { AUTHOR, MAX_LINE_BYTES, MAX_OTHERS, othersIn, type Party } from '../../../engine/features/events/format';
import { clean } from '../../../engine/protocol/names';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { Card } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { SwitchRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import type { ChangeProps } from './forms';
import { useEvents } from './use-events';

/** All names and their line breaks must fit into an answer's text, and a UTF-16 code unit takes at most three bytes. */
const MAX_NAME_LENGTH = Math.floor((MAX_LINE_BYTES / MAX_OTHERS - 1) / 3);

interface Props extends ChangeProps {
  onSaved?: (party: Party) => Promise<void>;
}

/** Asks whom the user answers for in a chat. */
export function PartyForm({ events, view, onSaved, onClose }: Props): JSX.Element {
  const me = useParley().me.value?.address;
  const { result: parties = new Map<never, never>() } = useEvents(all => all.parties(view.chat.id));
  const [typed, setTyped] = useState(othersIn(view.party));
  const [includesAuthor, setIncludesAuthor] = useState(typed.length > 0 && view.party.includes(AUTHOR));
  const fields = typed.at(-1) === '' || typed.length === MAX_OTHERS ? typed : [...typed, ''];
  const names = typed
    .map(clean)
    .filter((name, index, all) => name && all.findIndex(other => isSameName(name, other)) === index);
  const party = includesAuthor || names.length === 0 ? [AUTHOR, ...names] : names;
  const ofOthers = [...parties].flatMap(([author, theirs]) => (author === me ? [] : othersIn(theirs)));
  return (
    <Sheet title={t('event.party')} text={t('event.party.text')} onClose={onClose}>
      <Form
        action={t(names.length === 0 ? 'event.party.onlyMe' : 'save')}
        onSubmit={() =>
          events
            .setParty(view, party)
            .then(() => onSaved?.(party))
            .then(onClose)
        }
      >
        {fields.map((name, index) => (
          <div key={index} class="stack">
            <Field
              label={t(index === 0 ? 'event.party.name' : 'event.party.nextName')}
              value={name}
              onInput={value => setTyped(fields.map((old, at) => (at === index ? value : old)))}
              maxLength={MAX_NAME_LENGTH}
            />
            {isInParty(ofOthers, name) && <small role="status">{t('event.party.shared', { name: clean(name) })}</small>}
          </div>
        ))}
        {names.length > 0 && (
          <Card>
            <SwitchRow label={t('event.party.me')} checked={includesAuthor} onChange={setIncludesAuthor} />
          </Card>
        )}
        {view.isPartyChosen && view.party.some(name => !isInParty(party, name)) && (
          <small class="centered">{t('event.party.withdraws')}</small>
        )}
      </Form>
    </Sheet>
  );
}
