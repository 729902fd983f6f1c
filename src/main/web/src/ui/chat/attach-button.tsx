import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Poll } from '../../model';
import { IconButton } from '../components/button';
import { openMenu } from '../components/menu';
import { present } from '../components/modal';
import { lazy } from '../shared/lazy';
import { t } from '../shared/texts';

const NewPoll = lazy(async () => (await import('../polls/new-poll')).NewPoll);
const NewEvent = lazy(async () => (await import('../polls/new-poll')).NewEvent);

interface Props {
  disabled: boolean;
  onFiles: (files: FileList | null) => void;
  onPoll: (poll: Poll) => Promise<void>;
}

/** The paper clip, with its menu of all that is no text. */
export function AttachButton({ disabled, onFiles, onPoll }: Props): JSX.Element {
  const picker = useRef<HTMLInputElement>(null);
  const showForm = (Form: typeof NewPoll) => () => present(close => <Form onSend={onPoll} onClose={close} />);
  const showMenu = (anchor: Element): void =>
    openMenu({
      title: t('attach'),
      anchor,
      items: [
        { icon: 'image', label: t('file.attach'), select: () => picker.current?.click() },
        { icon: 'poll', label: t('poll'), select: showForm(NewPoll) },
        { icon: 'calendar', label: t('event'), select: showForm(NewEvent) },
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
