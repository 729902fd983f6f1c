import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Draft } from '../../../../model';
import { UI_FEATURES } from '../../../../registry/ui';
import { IconButton } from '../../../components/button';
import { openMenu } from '../../../components/menu';
import { present } from '../../../components/modal';
import { t } from '../../../shared/texts';

interface Props {
  disabled: boolean;
  onFiles: (files: FileList | null) => void;
  onSend: (draft: Draft) => Promise<void>;
}

/** The paper clip button, with its menu of attachment types. */
export function AttachButton({ disabled, onFiles, onSend }: Props): JSX.Element {
  const picker = useRef<HTMLInputElement>(null);
  const showMenu = (anchor: Element): void =>
    openMenu({
      title: t('attach'),
      anchor,
      items: [
        { icon: 'image', label: t('file.attach'), select: () => picker.current?.click() },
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
          onFiles(currentTarget.files);
          currentTarget.value = '';
        }}
      />
    </>
  );
}
