import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, Chat, Conversation, Message } from '../../../model';
import type { Purge } from '../../../network';
import { Confirm } from '../../components/confirm';
import { PersonFlag } from '../../components/flag';
import { Card } from '../../components/row';
import type { SheetProps } from '../../components/sheet';
import { CheckRow } from '../../components/switch';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeFiles } from '../../shared/describe-files';
import { offersBlocking } from '../../shared/offers';
import { nameOf, titleOf } from '../../shared/person';
import { startOver } from '../../shared/route';
import { splitAtValues, t } from '../../shared/texts';
import { Preview } from '../messages/quote';
import { Name } from '../people/person';
import { groupAdminsOf, hasRecipient } from './report-recipients';

interface Props {
  onClose: () => void;
}

export function ReportMessage({ chat, message, onClose }: Props & { chat: Chat; message: Message }): JSX.Element {
  const { people } = useParley();
  const [includesFiles, setIncludesFiles] = useState(false);
  const [blocks, setBlocks] = useState(false);
  const [omitted, setOmitted] = useState<readonly Address[]>([]);
  const { author, content } = message;
  const offered = groupAdminsOf(chat, author);
  const chosen = offered.filter(({ address }) => !omitted.includes(address));
  const attachments = (content.type === 'text' && content.files) || [];
  const files = attachments.length > 0 && describeFiles(attachments);
  const heading = (name: string): string =>
    [splitAtValues(t('report.heading', { name: name || t('person.unknown') })).join(''), files]
      .filter(Boolean)
      .join(' · ');
  const report = async (): Promise<void> => {
    const groupAdmins = chosen.map(({ address }) => address);
    await chat.report(message.id, { heading, includesFiles, groupAdmins });
    if (blocks) {
      await people.block(author.address);
      if (chat.conversation.peek().peer) startOver({ at: 'list' });
    }
    showToast(t('report.done'));
  };
  return (
    <Confirm
      title={t('report.title')}
      text={t('report.text')}
      action={t('report.open')}
      disabled={!hasRecipient(chosen)}
      onConfirm={report}
      onClose={onClose}
    >
      <Preview chat={chat} message={message} />
      {offered.length > 0 && (
        <Card label={t('report.groupAdmins')}>
          {offered.map(person => (
            <CheckRow
              key={person.address}
              picture={<PersonFlag person={person} size={36} />}
              label={<Name person={person} marks />}
              checked={!omitted.includes(person.address)}
              onChange={isOn =>
                setOmitted(isOn ? omitted.filter(one => one !== person.address) : [...omitted, person.address])
              }
            />
          ))}
        </Card>
      )}
      {(files || offersBlocking(author)) && (
        <Card>
          {files && (
            <CheckRow label={t('report.include', { files })} checked={includesFiles} onChange={setIncludesFiles} />
          )}
          {offersBlocking(author) && (
            <CheckRow label={t('report.block', { name: nameOf(author) })} checked={blocks} onChange={setBlocks} />
          )}
        </Card>
      )}
    </Confirm>
  );
}

export function ConfirmPurge({ what, ...sheet }: SheetProps & { what: Purge }): JSX.Element {
  const parley = useParley();
  const purge = async (): Promise<void> => {
    await (await parley.admin()).purge(what);
    showToast(t('purge.done'));
  };
  return <Confirm {...sheet} action={t('delete')} danger onConfirm={purge} />;
}

export function PurgeChat({ chat, onClose }: Props & { chat: Conversation }): JSX.Element {
  const title = t('purge.chat', { title: titleOf(chat) });
  return <ConfirmPurge what={{ chats: [chat.id] }} title={title} text={t('purge.chat.text')} onClose={onClose} />;
}
