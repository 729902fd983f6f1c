/** Asks for the passphrase or a passkey before an action that would give the holder of an unlocked phone lasting access. */
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Button } from '../../../components/button';
import { Field } from '../../../components/field';
import { Form } from '../../../components/form';
import { present } from '../../../components/modal';
import { Sheet } from '../../../components/sheet';
import { useParley } from '../../../shared/context';
import { canUsePasskeys, verifyUser } from '../../../shared/passkey';
import { t } from '../../../shared/texts';

interface Challenge {
  onPassed: () => void;
}

/** Returns the challenge that the user must pass first; undefined once she has, or if she has no credential. */
function useChallenge(): JSX.Element | undefined {
  const { locked, passkeyIds = [] } = useParley().me.value ?? {};
  const [hasPassed, setPassed] = useState(!locked && !(passkeyIds.length > 0 && canUsePasskeys()));
  const pass = (): void => setPassed(true);
  if (hasPassed) return undefined;
  return locked ? <AskPassphrase onPassed={pass} /> : <AskPasskey ids={passkeyIds} onPassed={pass} />;
}

/** Renders its children after a fresh authentication. */
export function Reauthenticated({ children }: { children: ComponentChildren }): JSX.Element {
  return useChallenge() ?? <>{children}</>;
}

/** Presents a sheet after a fresh authentication. */
export const presentReauthenticated = (title: string, sheet: (close: () => void) => JSX.Element): void =>
  present(close => (
    <ChallengeSheet title={title} onClose={close}>
      {sheet(close)}
    </ChallengeSheet>
  ));

function ChallengeSheet({
  children,
  ...sheet
}: {
  title: string;
  onClose: () => void;
  children: JSX.Element;
}): JSX.Element {
  const challenge = useChallenge();
  return challenge ? <Sheet {...sheet}>{challenge}</Sheet> : children;
}

function AskPassphrase({ onPassed }: Challenge): JSX.Element {
  const { account } = useParley();
  const [passphrase, setPassphrase] = useState('');
  return (
    <Form action={t('welcome.continue')} onSubmit={() => account.verifyPassphrase(passphrase).then(onPassed)}>
      <p class="centered quiet">{t('reauthenticate.passphrase')}</p>
      <Field
        type="password"
        label={t('passphrase')}
        autocomplete="current-password"
        required
        autofocus
        value={passphrase}
        onInput={setPassphrase}
      />
    </Form>
  );
}

/** Asks at once. The button is for another attempt, and for browsers that insist on a tap. */
function AskPasskey({ ids, onPassed }: Challenge & { ids: readonly string[] }): JSX.Element {
  const ask = (): void => void verifyUser(ids).then(isVerified => isVerified && onPassed());
  useEffect(ask, []);
  return (
    <div class="stack">
      <p class="centered quiet">{t('reauthenticate.passkey')}</p>
      <Button look="main" onClick={ask}>
        {t('welcome.continue')}
      </Button>
      <small class="centered">{t('reauthenticate.lost')}</small>
    </div>
  );
}
