import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { MAX_OPTIONS, pollFormat } from '../../../engine/features/polls/format';
import { clean } from '../../../engine/protocol/names';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { Card } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { SwitchRow } from '../../components/switch';
import { t } from '../../shared/texts';
import type { FormProps } from '../feature';

/** The character limit of a poll's line, which keeps it within the byte limit in any script. */
const MAX_LENGTH = 200;

export function NewPoll({ onSend, onClose }: FormProps): JSX.Element {
  const [question, setQuestion] = useState('');
  const [typed, setTyped] = useState<readonly string[]>(['', '']);
  const [several, setSeveral] = useState(false);
  // Always offer one empty field for another option.
  const fields = typed.every(Boolean) && typed.length < MAX_OPTIONS ? [...typed, ''] : typed;
  const poll = { question: clean(question), options: fields.map(clean).filter(Boolean), several };
  return (
    <Sheet title={t('poll.new')} text={t('poll.new.text')} onClose={onClose}>
      <Form
        action={t('poll.send')}
        disabled={!poll.question || poll.options.length < 2}
        onSubmit={() => onSend(pollFormat.encode(poll)).then(onClose)}
      >
        <Field label={t('poll.question')} value={question} onInput={setQuestion} maxLength={MAX_LENGTH} autofocus />
        {fields.map((value, index) => (
          <Field
            label={t('poll.option', { number: index + 1 })}
            value={value}
            maxLength={MAX_LENGTH}
            enterkeyhint="next"
            onInput={next => setTyped(fields.map((old, at) => (at === index ? next : old)))}
            onKeyDown={event => value && goToNextField(event)}
          />
        ))}
        <Card>
          <SwitchRow label={t('poll.several')} checked={several} onChange={setSeveral} />
        </Card>
      </Form>
    </Sheet>
  );
}

/** Makes Enter move to the next field instead of sending a half-written poll, which could not be edited. */
function goToNextField(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || event.isComposing) return;
  event.preventDefault();
  (event.target as Element).closest('label')!.nextElementSibling!.querySelector('input')!.focus();
}
