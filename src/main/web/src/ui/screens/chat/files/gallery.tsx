/** A chat's photos, videos, files and voice messages, in its details. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Chat } from '../../../../model';
import { ErrorMessage } from '../../../components/action';
import { IconButton } from '../../../components/button';
import { useLayer } from '../../../components/modal';
import { Page } from '../../../components/page';
import { Card, Row } from '../../../components/row';
import { Choice } from '../../../components/switch';
import { PagingEnd } from '../../../components/use-paging';
import { nameOf } from '../../../shared/person';
import { t } from '../../../shared/texts';
import { brief, month } from '../../../shared/time';
import { type Item, keyOf } from '../../../widgets/files/file-state';
import { showInChat } from '../../../widgets/files/show-in-chat';
import { Tile } from './album';
import { Entry } from './message-files';
import { type Section, useAttachments } from './use-attachments';

const SECTIONS = ['media', 'files', 'voice'] as const;
const NEWEST = 4;

/** The card that previews the newest photos and opens the gallery. */
export function GalleryCard({ chat, onOpen }: { chat: Chat; onOpen: (row: HTMLElement) => void }): JSX.Element {
  const { items = [] } = useAttachments(chat, 'media');
  return (
    <Card>
      <Row icon="image" label={t('gallery')} arrow onClick={event => onOpen(event.currentTarget)} />
      {items.length > 0 && <Tiles chat={chat} items={items.slice(0, NEWEST)} class="small-tiles" />}
    </Card>
  );
}

export function Gallery({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const [section, setSection] = useState<Section>('media');
  useLayer(onClose);
  return (
    <Page title={t('gallery')} onBack={onClose}>
      <Choice<Section>
        label={t('gallery')}
        options={SECTIONS.map(one => [one, t(`gallery.${one}`)])}
        value={section}
        onChange={setSection}
      />
      <Months key={section} chat={chat} section={section} />
    </Page>
  );
}

function Months({ chat, section }: { chat: Chat; section: Section }): JSX.Element {
  const { items, problem, showMore } = useAttachments(chat, section);
  const months = new Map<string, Item[]>();
  for (const item of items ?? []) {
    const name = month(item.message.time);
    if (!months.get(name)?.push(item)) months.set(name, [item]);
  }
  return (
    <>
      {[...months].map(([name, some]) => (
        <Card key={name} label={name}>
          {section === 'media' ? (
            <Tiles chat={chat} items={some} class="gallery-tiles" />
          ) : (
            some.map(item => <Line key={keyOf(item)} chat={chat} item={item} />)
          )}
        </Card>
      ))}
      {showMore && <PagingEnd key={items!.length} onReached={showMore} />}
      <p class="quiet centered" role="status">
        {items?.length === 0 && t('gallery.none')}
      </p>
      <ErrorMessage of={problem} />
    </>
  );
}

function Tiles({ chat, items, class: kind }: { chat: Chat; items: readonly Item[]; class: string }): JSX.Element {
  return (
    <ul class={kind}>
      {items.map(item => (
        <li key={keyOf(item)}>
          <Tile chat={chat} {...item} isSmall />
        </li>
      ))}
    </ul>
  );
}

function Line({ chat, item }: { chat: Chat; item: Item }): JSX.Element {
  const { id, own, author, time } = item.message;
  return (
    <div class="gallery-line">
      <Entry chat={chat} {...item} />
      <IconButton icon="chat" label={t('viewer.showInChat')} onClick={() => showInChat(chat, id)} />
      <small class="truncated">
        <bdi>{own ? t('message.you') : nameOf(author)}</bdi> · {brief(time)}
      </small>
    </div>
  );
}
