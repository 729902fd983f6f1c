import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Link } from '../../network';
import { Button } from '../components/button';
import { PersonFlag } from '../components/flag';
import { present } from '../components/modal';
import { QrCode } from '../components/qr-code';
import { Card, Row } from '../components/row';
import { Sheet } from '../components/sheet';
import { Choice } from '../components/switch';
import { useStartChat } from '../new-chat/start-chat';
import { ErrorMessage } from '../shared/action';
import { useParley } from '../shared/context';
import { someNames } from '../shared/descriptions';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { describeState } from './describe';
import { opensElsewhere, ShareButtons } from './share-link';
import { TurnOff } from './turn-off';
import { daysOf, type LinkSource, useLink } from './use-link';

interface Props {
  title: string;
  text: string;
  source: LinkSource;
  /** The lifetimes and use limits that the user can choose from. */
  days?: readonly number[];
  uses?: readonly number[];
  /** Additional rows for the card with the link's limits. */
  settings?: ComponentChildren;
  /** The content below the link. */
  children?: ComponentChildren;
  onClose: () => void;
}

/** One of the user's invite links to share, and below it the other links of its kind. */
export function LinkSheet({ title, text, source, days, uses, settings, children, onClose }: Props): JSX.Element {
  const { link, spent, others, busy, problem, create, change, markShared, drop } = useLink(source);
  const chat = useStartChat(onClose);
  const friend = spent?.uses === 1 ? spent.joined[0] : undefined;
  const news = friend && (friend.name ? t('link.used.by', { name: nameOf(friend) }) : t('link.used.bySomeone'));
  const status = useRef<HTMLParagraphElement>(null);
  // Restores the focus if the focused button was removed with the link.
  useLayoutEffect(() => {
    if (document.activeElement === document.body) status.current!.closest('dialog')!.focus();
  }, [link?.id, busy]);
  const turnOff = (chosen: Link): void =>
    present(close => (
      <TurnOff link={chosen} onDone={() => (chosen === link ? onClose() : drop(chosen))} onClose={close} />
    ));
  return (
    <Sheet
      title={news ?? title}
      picture={friend && <PersonFlag person={friend} size={72} />}
      text={spent ? t('link.used.text') : text}
      onClose={onClose}
    >
      <p ref={status} class="visually-hidden" role="status">
        {spent && (news ?? t('linkEnd.used_up'))}
      </p>
      {friend && !busy && (
        <Button look="main" onClick={() => chat.start(friend.address)}>
          {t('join.open')}
        </Button>
      )}
      {link ? (
        <>
          {opensElsewhere(link.url) ? (
            <QrCode text={link.url} label={t('invite.qr')} />
          ) : (
            <small class="centered">{t('invite.local')}</small>
          )}
          <small class="centered link-summary" role="status">
            {link.used > 0 && `${t('link.joined', { count: link.used })} · `}
            {link.uses === 1 && `${t('link.once')} · `}
            {describeState(link)}
          </small>
          <ShareButtons text={link.url} disabled={busy} onShared={markShared} />
        </>
      ) : (
        busy && <div class="qr qr-placeholder" role="img" aria-label={t('link.loading')} />
      )}
      <ErrorMessage of={problem ?? chat.problem} />
      {!link && !busy && (
        <Button
          look={friend ? 'soft' : 'main'}
          icon="link"
          onClick={() => create(spent && { days: daysOf(spent), uses: spent.uses })}
        >
          {t(friend ? 'link.another' : 'link.create')}
        </Button>
      )}
      {link && (days || link.uses === 1) && (
        <Card hint={days && others.length > 0 && t('link.hint')}>
          {days && (
            <Row label={t('link.days')}>
              <Choice
                label={t('link.days')}
                options={days.map(count => [count, count === 7 ? t('link.week') : t('link.dayCount', { count })])}
                value={daysOf(link)}
                onChange={days => change({ days })}
              />
            </Row>
          )}
          {uses && (
            <Row label={t('link.uses')}>
              <Choice
                label={t('link.uses')}
                options={uses.map(count => [count, String(count)])}
                value={link.uses}
                onChange={uses => change({ uses })}
              />
            </Row>
          )}
          {settings}
          {link.used > 0 && <Row label={t('link.who')} detail={someNames(link.joined, link.used)} />}
          {(link.uses === 1 || link.used > 0) && (
            // Somebody who was removed from a group can come back only by a newer link.
            <Row
              icon="add"
              label={t(link.uses === 1 ? 'link.another' : 'link.new')}
              onClick={() => create({ days: daysOf(link), uses: link.uses })}
            />
          )}
        </Card>
      )}
      {children}
      {link && (
        <Button look="destructive" onClick={() => turnOff(link)}>
          {t('link.off')}
        </Button>
      )}
      {others.length > 0 && (
        <Card label={t('link.others')}>
          {others.map(other => (
            <OtherLink key={other.id} link={other} onTurnOff={() => turnOff(other)} />
          ))}
        </Card>
      )}
    </Sheet>
  );
}

function OtherLink({ link, onTurnOff }: { link: Link; onTurnOff: () => void }): JSX.Element {
  const { maker, used } = link;
  const isOwn = maker?.address === useParley().me.value?.address;
  return (
    <Row
      label={isOwn ? t('link.own') : maker ? t('link.by', { name: nameOf(maker) }) : t('invited')}
      detail={[
        describeState(link),
        used > 0 && t('link.joinedNames', { names: someNames(link.joined, link.used) || used }),
      ]
        .filter(Boolean)
        .join(' · ')}
      onClick={onTurnOff}
    >
      <b class="alarm">{t('link.off.go')}</b>
    </Row>
  );
}
