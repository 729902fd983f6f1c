import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Draft } from '../../../../model';
import { UI_FEATURES } from '../../../../registry/ui';
import { IconButton } from '../../../components/button';
import { type MenuItem, openMenu } from '../../../components/menu';
import { present } from '../../../components/modal';
import { focusComposer } from '../../../shared/focus';
import { t } from '../../../shared/texts';
import { hasMouse } from '../../../shared/viewport';

interface Props {
  disabled: boolean;
  onFiles: (files: FileList | null, isUnchanged: boolean) => void;
  onSend: (draft: Draft) => Promise<void>;
}

/** The paper clip button, with its menu of attachment types. */
export function AttachButton({ disabled, onFiles, onSend }: Props): JSX.Element {
  const picker = useRef<HTMLInputElement>(null);
  const isUnchanged = useRef(false);
  const choose = (accept: string, usesCamera = false): void => {
    const input = picker.current!;
    input.accept = accept;
    // What is chosen among all kinds of files is sent as a file, even if it is a picture.
    isUnchanged.current = accept === '';
    if (usesCamera) input.setAttribute('capture', 'environment');
    else input.removeAttribute('capture');
    input.click();
  };
  const camera: MenuItem = { icon: 'camera', label: t('camera'), select: () => choose('image/*', true) };
  const showMenu = (anchor: Element): void =>
    openMenu({
      title: t('attach'),
      anchor,
      items: [
        // A computer's browser would open its file chooser instead of a camera.
        ...(hasMouse ? [] : [camera]),
        { icon: 'image', label: t('attach.photos'), select: () => choose('image/*,video/*') },
        { icon: 'file', label: t('file'), select: () => choose('') },
        ...UI_FEATURES.flatMap(({ attachEntries = [] }) => attachEntries).map(({ icon, label, Form }) => ({
          icon,
          label: t(label),
          select: () => present(close => <Form onSend={onSend} onClose={close} />),
        })),
      ],
    });
  return (
    <>
      <IconButton
        icon="attach"
        label={t('attach')}
        disabled={disabled}
        aria-haspopup="dialog"
        onClick={event => showMenu(event.currentTarget)}
      />
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => {
          onFiles(currentTarget.files, isUnchanged.current);
          currentTarget.value = '';
          if (hasMouse) focusComposer();
        }}
      />
    </>
  );
}
