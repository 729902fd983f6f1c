/** Shows the command that brings a bot into a group. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Conversation } from '../../../model';
import type { Link } from '../../../network';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { useParley } from '../../shared/context';
import { offers } from '../../shared/offers';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { Admins } from '../people/admins';
import { describeState } from './describe';
import { Command, quoted } from './node-command';

interface Props {
  conversation: Conversation;
}

/** A bot's invite link is single-use and short-lived, since the command stays in the shell history. */
const LINK_TERMS = { days: 1, uses: 1 };

/** Builds the shell command that adds a bot. It names a listed group by id, since titles are not unique. */
const commandFor = ({ id, listed }: Conversation, url: string): string =>
  `parley bot --key bot.json --join ${quoted(url)}${listed ? ` --group ${id}` : ''} --name Bot`;

/** The row for adding a bot. Shown to admins, and to all members of a listed group in which a bot could post. */
export function AddBotRow({ conversation }: Props): JSX.Element | null {
  const { kind, listed, role } = conversation;
  if (!offers('invitations')) return null;
  if (role !== 'admin' && !(role && listed && kind === 'group')) return null;
  const open = (): void => present(close => <AddBotSheet conversation={conversation} onClose={close} />);
  return <Row icon="laptop" label={t('bot.add')} arrow onClick={open} />;
}

function AddBotSheet({ conversation, onClose }: Props & { onClose: () => void }): JSX.Element {
  const network = useParley().network.value;
  return (
    <Sheet title={t('bot.add')} text={t('bot.reads')} onClose={onClose}>
      <small>{t('bot.how')}</small>
      {network && network.role !== 'admin' ? (
        <WithApproval conversation={conversation} onClose={onClose} />
      ) : (
        <WithOwnLink conversation={conversation} />
      )}
      <Card>
        <Row icon="help" label={t('help')} href="docs/build/gateway" arrow />
      </Card>
    </Sheet>
  );
}

function WithOwnLink({ conversation }: Props): JSX.Element {
  const { links } = useParley();
  const { busy, problem, run } = useAction();
  const [link, setLink] = useState<Link>();
  const terms = useRef<HTMLElement>(null);
  // Restore the focus, since the focused button was removed.
  useLayoutEffect(() => terms.current?.closest('dialog')!.focus(), [link]);
  const create = async (): Promise<void> =>
    setLink(await (conversation.listed ? links.forNetwork(LINK_TERMS) : links.forGroup(conversation.id, LINK_TERMS)));
  if (link?.url) {
    return (
      <>
        <Command text={commandFor(conversation, link.url)} />
        <small ref={terms} class="centered">
          {t('link.once')} · {describeState(link)}
        </small>
      </>
    );
  }
  return (
    <>
      <Button look="main" icon="link" disabled={busy} onClick={() => void run(create)}>
        {t('link.create')}
      </Button>
      <ErrorMessage of={problem} />
    </>
  );
}

/**
 * The variant for members who cannot create invite links to the network. It uses the poster's link, if there is one.
 */
function WithApproval({ conversation, onClose }: Props & { onClose: () => void }): JSX.Element {
  const { links } = useParley();
  const { value, problem } = useLoad(async () => ({ url: await links.poster() }), []);
  if (!value) return <ErrorMessage of={problem} />;
  if (!value.url) {
    return (
      <>
        <small class="centered">{t('invite.adminsOnly')}</small>
        <Admins onOpened={onClose} />
      </>
    );
  }
  return (
    <>
      <Command text={commandFor(conversation, value.url)} />
      <small class="centered">
        {t('bot.waits')} {!conversation.listed && t('bot.thenAdd')}
      </small>
    </>
  );
}
