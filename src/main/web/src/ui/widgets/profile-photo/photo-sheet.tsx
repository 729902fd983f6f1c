import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Problem } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { FlagOf } from '../../components/flag';
import { Sheet } from '../../components/sheet';
import { describeProblem } from '../../shared/descriptions';
import { t } from '../../shared/texts';
import { Cropper } from './cropper';
import type { PhotoOwner } from './photo-button';
import { type Crop, openPhoto, shrink } from './square';

const describe = (problem: Problem): string =>
  problem.code === 'file_unreadable' ? t('photo.unusable') : describeProblem(problem);

/** Chooses, crops and removes the photo of the user or of a group. */
export function PhotoSheet({ owner, onClose }: { owner: PhotoOwner; onClose: () => void }): JSX.Element {
  const { address, name, shape, picture, onChange } = owner;
  const input = useRef<HTMLInputElement>(null);
  const [chosen, setChosen] = useState<{ photo: HTMLCanvasElement; crop: Crop }>();
  const { busy, problem, run } = useAction();
  const open = async (file: File): Promise<void> => {
    const photo = await openPhoto(file);
    setChosen({ photo, crop: { x: photo.width / 2, y: photo.height / 2, zoom: 1 } });
  };
  const finish = async (work: () => Promise<void>): Promise<void> => {
    if (await run(work)) onClose();
  };
  return (
    <Sheet
      title={t(shape === 'dialog' ? 'photo.title.dialog' : 'photo.title.group')}
      text={t(shape === 'dialog' ? 'photo.public' : 'photo.publicGroup')}
      picture={!chosen && <FlagOf address={address} name={name} shape={shape} picture={picture} size={96} />}
      onClose={onClose}
    >
      {chosen && <Cropper {...chosen} onChange={crop => setChosen({ photo: chosen.photo, crop })} />}
      <ErrorMessage of={problem} describe={describe} />
      {chosen && (
        <Button
          look="main"
          aria-disabled={busy}
          onClick={() => void finish(async () => onChange(await shrink(chosen.photo, chosen.crop)))}
        >
          {t('save')}
        </Button>
      )}
      <Button key="choose" look={chosen ? 'plain' : 'main'} onClick={() => input.current!.click()}>
        {t('photo.choose')}
      </Button>
      {picture && !chosen && (
        <Button look="destructive" onClick={() => void finish(() => onChange(undefined))}>
          {t('photo.remove')}
        </Button>
      )}
      <input
        ref={input}
        type="file"
        accept="image/*"
        hidden
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file) void run(() => open(file));
          currentTarget.value = '';
        }}
      />
    </Sheet>
  );
}
