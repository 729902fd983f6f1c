import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { CHOICES, MAX_LINE_BYTES, MAX_OTHERS, sizeOf } from '../../engine/features/events/format';
import { clean } from '../../engine/protocol/names';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { Card } from '../components/row';
import { Sheet } from '../components/sheet';
import { SwitchRow } from '../components/switch';
import { t } from '../shared/texts';
import { localTime } from './describe';
import type { ChangeProps } from './forms';

/** An answer that names other people, with or without the user. */
export function PartyForm({ events, view, occurrence, onClose }: ChangeProps): JSX.Element {
  const [names, setNames] = useState(occurrence.ownParty.others.join(', '));
  const [includesAuthor, setIncludesAuthor] = useState(occurrence.ownParty.includesAuthor);
  const [choice, setChoice] = useState(occurrence.ownChoice ?? 'yes');
  const party = {
    others: names
      .split(/[,،，、]/)
      .map(clean)
      .filter(Boolean),
    includesAuthor,
  };
  const areTooMany = party.others.length > MAX_OTHERS;
  return (
    <Sheet title={t('event.party')} text={localTime(occurrence)} onClose={onClose}>
      <Form
        action={t('event.party.action')}
        disabled={areTooMany || sizeOf(party) === 0}
        onSubmit={() => events.answer(view, occurrence, choice, party).then(onClose)}
      >
        <Field
          label={t('event.party.names')}
          value={names}
          onInput={setNames}
          maxLength={MAX_LINE_BYTES / 3}
          autofocus
        />
        <p class="error-message alarm" role="status">
          {areTooMany && t('event.party.tooMany', { limit: MAX_OTHERS })}
        </p>
        <Card hint={t('event.party.hint')}>
          <SwitchRow label={t('event.party.me')} checked={includesAuthor} onChange={setIncludesAuthor} />
        </Card>
        <div class="event-rsvp">
          {CHOICES.map(one => (
            <button type="button" aria-pressed={one === choice} onClick={() => setChoice(one)}>
              {t(`event.${one}`)}
            </button>
          ))}
        </div>
      </Form>
    </Sheet>
  );
}
