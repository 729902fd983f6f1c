/** The form fields for a new account: a name and an optional photo. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Person, UnlockedPasskey } from '../../../model';
import { Button } from '../../components/button';
import { Field } from '../../components/field';
import { Icon } from '../../components/icon';
import { showToast } from '../../components/toast';
import { appName } from '../../shared/app-name';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { problemOf, reportUnexpected } from '../../shared/errors';
import { createPasskey, suggestPasskeys } from '../../shared/passkey';
import { t } from '../../shared/texts';
import { useObjectUrl } from '../../widgets/files/use-object-url';

/** Set once the user fills in a form, so that the rest of the client is loaded meanwhile. */
export const wantsPreload = signal(false);

export function usePreload(isBusy = true): void {
  useEffect(() => void (isBusy && (wantsPreload.value = true)), [isBusy]);
}

interface Newcomer {
  readonly name: string;
  readonly fields: JSX.Element;
  /** Chooses the account's keys. It may make a passkey, so call it first in a tap's handler. */
  prepare(): Promise<void>;
}

/** @param replaced the lost account that the new one replaces, whose thief could receive a passkey that is made now */
export function useNewcomer(replaced?: Person): Newcomer {
  const parley = useParley();
  const [name, setName] = useState(replaced?.name ?? '');
  const [photo, setPhoto] = useState<Blob>();
  /** Set once the keys are chosen, so that another attempt makes no second passkey. */
  const passkey = useRef<Promise<UnlockedPasskey | undefined> | null>(null);
  usePreload(name !== '');
  useEffect(() => {
    parley.account.isPrepared().then(isPrepared => {
      if (isPrepared) passkey.current ??= Promise.resolve(undefined);
    }, reportUnexpected);
  }, []);
  return {
    name: name.trim(),
    fields: (
      <div class="newcomer">
        <PhotoField photo={photo} onChange={setPhoto} />
        <NameField value={name} onInput={setName} />
      </div>
    ),
    async prepare() {
      const made = replaced ? undefined : await (passkey.current ??= createPasskey(name.trim(), appName(parley)));
      await parley.account.prepare(made, photo && new Uint8Array(await photo.arrayBuffer()));
    },
  };
}

/** The name field. Its autofill also offers existing passkeys, for signing in. */
function NameField(props: { value: string; onInput: (name: string) => void }): JSX.Element {
  const { account } = useParley();
  useEffect(() => {
    const end = new AbortController();
    suggestPasskeys(end.signal)
      .then(passkey => passkey && account.startWithPasskey(passkey))
      .catch(error => showToast(describeProblem(problemOf(error))));
    return () => end.abort();
  }, []);
  return (
    <Field
      label={t('welcome.name')}
      required
      autofocus
      maxLength={64}
      autocomplete="username webauthn"
      enterkeyhint="go"
      value={props.value}
      // Trim leading spaces, or a blank name would count as filled in.
      onInput={name => props.onInput(name.trimStart())}
    />
  );
}

/** The photo picker for a new account. It crops to the centre, which the user can change in the settings. */
function PhotoField({ photo, onChange }: { photo?: Blob; onChange: (photo: Blob) => void }): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const take = async (file: File): Promise<void> => {
    const { openPhoto, shrink } = await import('../../widgets/profile-photo/square');
    const whole = await openPhoto(file);
    onChange(new Blob([new Uint8Array(await shrink(whole, { x: whole.width / 2, y: whole.height / 2, zoom: 1 }))]));
  };
  const explain = (error: unknown): void => {
    const problem = problemOf(error);
    showToast(problem.code === 'file_unreadable' ? t('photo.unusable') : describeProblem(problem));
  };
  return (
    <>
      <Button look="soft" aria-label={t(photo ? 'photo.change' : 'photo.add')} onClick={() => input.current!.click()}>
        {photo ? (
          <Preview photo={photo} />
        ) : (
          <>
            <Icon name="camera" />
            {t('picture')}
          </>
        )}
      </Button>
      <input
        ref={input}
        type="file"
        accept="image/*"
        hidden
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file) take(file).catch(explain);
          currentTarget.value = '';
        }}
      />
    </>
  );
}

function Preview({ photo }: { photo: Blob }): JSX.Element {
  return <img src={useObjectUrl(photo)} alt="" />;
}
