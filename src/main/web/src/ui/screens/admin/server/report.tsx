import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { copyText } from '../../../components/clipboard';
import { Sheet } from '../../../components/sheet';
import { chatText, t } from '../../../shared/operator-texts';
import { download } from '../../../widgets/files/download';
import type { NodeSheetProps } from './board';
import { describeRefusal } from './refusal';

const FILE_NAME = 'parley-report.txt';

export function Report({ controls, onClose }: NodeSheetProps): JSX.Element {
  const [text, setText] = useState('');
  const { problem, run } = useAction();
  const save = async (): Promise<void> => {
    const report = await controls.report();
    setText(report);
    void download(new Blob([report], { type: 'text/plain' }), FILE_NAME);
  };
  return (
    <Sheet title={t('report.title')} text={t('report.text')} onClose={onClose}>
      <ErrorMessage of={problem} describe={describeRefusal} />
      <Button look="main" icon="download" onClick={() => void run(save)}>
        {t('report.save')}
      </Button>
      {text && (
        <Button icon="copy" onClick={() => void copyText(text)}>
          {chatText('words.copy')}
        </Button>
      )}
    </Sheet>
  );
}
