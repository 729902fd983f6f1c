import type { JSX } from 'preact';
import type { Chat } from '../../../model';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { messageToFocus } from '../../shared/focus';
import { t } from '../../shared/texts';

/** The banners about records that the node has lost or recovered. */
export function RepairStrips({ chat }: { chat: Chat }): JSX.Element {
  const unseen = chat.unseen.value;
  const show = async (): Promise<void> => {
    await chat.show(unseen[0]!);
    messageToFocus.value = unseen[0]!;
  };
  return (
    <>
      {chat.conversation.value.joinLost && <Strip urgent>{t('strip.joinLost')}</Strip>}
      {unseen.length > 0 && (
        <Strip
          icon="clock"
          actions={
            <Button look="link" onClick={() => void show()}>
              {t('lost.show')}
            </Button>
          }
        >
          {t('strip.late', { count: unseen.length })}
        </Strip>
      )}
    </>
  );
}
