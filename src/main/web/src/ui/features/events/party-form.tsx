import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isInParty, isSameName } from '../../../engine/features/events/answers';
import { AUTHOR, MAX_LINE_BYTES, MAX_OTHERS, othersIn, type Party } from '../../../engine/features/events/format';
import { clean } from '../../../engine/protocol/names';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { Field } from '../../components/field';
import { Sheet } from '../../components/sheet';
import { useParley } from '../../shared/context';
import { language, t } from '../../shared/texts';
import type { ChangeProps } from './forms';
import { useEvents } from './use-events';

/** All names and their line breaks must fit into an answer's text, and a UTF-16 code unit takes at most three bytes. */
const MAX_NAME_LENGTH = Math.floor((MAX_LINE_BYTES / MAX_OTHERS - 1) / 3);

const listOf = (names: readonly string[]): string => new Intl.ListFormat(language.value).format(names);

/** Asks whom the user answers for in a chat. It is no `form`, since Enter would choose whether she counts herself. */
export function PartyForm({ events, view, onClose }: ChangeProps): JSX.Element {
  const me = useParley().me.value?.address;
  const { result: parties = new Map<never, never>() } = useEvents(all => all.parties(view.chat.id));
  const [typed, setTyped] = useState(othersIn(view.party));
  const { busy, problem, run } = useAction();
  const fields = typed.at(-1) === '' || typed.length === MAX_OTHERS ? typed : [...typed, ''];
  const names = typed
    .map(clean)
    .filter((name, index, all) => name && all.findIndex(other => isSameName(name, other)) === index);
  const smallest = names.length > 0 ? names : [AUTHOR];
  const choice = (label: string, party: Party): JSX.Element => {
    const save = async (): Promise<void> => {
      await events.setParty(view, party);
      onClose();
    };
    return (
      <Button look={names.length > 0 ? 'soft' : 'main'} aria-disabled={busy} onClick={() => void run(save)}>
        {label}
      </Button>
    );
  };
  const ofOthers = [...parties].flatMap(([author, theirs]) => (author === me ? [] : othersIn(theirs)));
  return (
    <Sheet title={t('event.party')} text={t('event.party.text')} onClose={onClose}>
      <div class="stack">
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
        <ErrorMessage of={problem} />
        {names.length === 0 && othersIn(view.party).length > 0 && choice(t('event.party.onlyMe'), [AUTHOR])}
        {names.length > 0 && choice(listOf([t('event.party.me'), ...names]), [AUTHOR, ...names])}
        {names.length > 0 && choice(t('event.party.only', { names: listOf(names) }), names)}
        {view.party.some(name => !isInParty(smallest, name)) && (
          <small class="centered">{t('event.party.withdraws')}</small>
        )}
      </div>
    </Sheet>
  );
}
