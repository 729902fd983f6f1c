import type { JSX } from 'preact';
import { Button } from '../../../components/button';
import { t } from '../../../shared/texts';
import { saveFile } from '../file-actions';
import { describeFailure, type FileProps } from '../file-state';
import type { Failure } from './source';

/** Says why a file does not play. One that this browser cannot play may still be saved. */
export function PlayFailure({ chat, message, index, failure }: FileProps & { failure: Failure }): JSX.Element {
  return (
    <small class="play-failure" role="alert">
      {failure === 'unplayable' ? (
        <>
          {t('media.unplayable')}{' '}
          <Button look="link" onClick={() => void saveFile(chat, message, index)}>
            {t('save')}
          </Button>
        </>
      ) : (
        describeFailure({ state: 'failed', reason: failure }, message)
      )}
    </small>
  );
}
