import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Operator } from '../../../../operator';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { copyText } from '../../../components/clipboard';
import { Field } from '../../../components/field';
import { Icon, type IconName } from '../../../components/icon';
import { Strip } from '../../../components/strip';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { chatText, t } from '../../../shared/operator-texts';
import { Admins } from '../../../widgets/people/admins';
import { HelpLink } from './board';
import { describeRefusal } from './refusal';

interface Props {
  controls: Operator;
  claimable: boolean;
  /** The content above the card, such as a warning. */
  children: ComponentChildren;
}

/** The page for users who are not operators: how to become one, or whom to ask. */
export function NonOperatorPage({ controls, claimable, children }: Props): JSX.Element {
  const { access, network } = useParley();
  if (access.value === 'private') {
    return (
      <div class="operator-access stack">
        {children}
        <Heading icon="lock" title={t('access.admins')} />
        {network.value && <Admins />}
      </div>
    );
  }
  return (
    <div class="operator-access stack">
      {children}
      {claimable ? <EnterCode controls={controls} /> : <AskOperator />}
      <small class="centered">
        <HelpLink path="docs/run/monitoring#become-the-operator">{t('access.help')}</HelpLink>
      </small>
    </div>
  );
}

function Heading({ icon, title, text }: { icon: IconName; title: string; text?: string }): JSX.Element {
  return (
    <div class="stack centered">
      <span class="tone-icon">
        <Icon name={icon} />
      </span>
      <h2>{title}</h2>
      {text && <p class="quiet">{text}</p>}
    </div>
  );
}

function EnterCode({ controls }: { controls: Operator }): JSX.Element {
  const [code, setCode] = useState('');
  const { problem, run } = useAction();
  useEffect(() => document.getElementById('operator-code')?.focus(), []);
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (!(await run(() => controls.enterCode(code)))) return;
    // Restore the focus, since the form was removed.
    document.querySelector<HTMLElement>('.operator h1')?.focus();
    showToast(t('claim.done'));
  };
  return (
    <form class="card stack" onSubmit={event => void submit(event)}>
      <Heading icon="unlock" title={t('claim.title')} text={t('claim.text')} />
      {useParley().connection.value.origin === 'exposed' && <Strip>{t('claim.exposed')}</Strip>}
      <Field id="operator-code" label={t('claim.code')} verbatim required value={code} onInput={setCode} />
      <ErrorMessage of={problem} describe={describeRefusal} />
      <Button type="submit" look="main">
        {t('claim.action')}
      </Button>
      <small class="centered">{t('claim.lost')}</small>
    </form>
  );
}

function AskOperator(): JSX.Element {
  const setting = `operators = ["${useParley().me.value!.address}"]`;
  return (
    <div class="card stack">
      <Heading icon="lock" title={t('access.title')} text={t('access.text')} />
      <code class="inset" dir="ltr">
        {setting}
      </code>
      <Button look="soft" icon="copy" onClick={() => void copyText(setting)}>
        {chatText('words.copy')}
      </Button>
    </div>
  );
}
