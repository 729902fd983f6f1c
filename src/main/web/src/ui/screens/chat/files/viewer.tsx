import type { JSX, TargetedMouseEvent } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { kindOf } from '../../../../file-format';
import type { Chat } from '../../../../model';
import { IconButton } from '../../../components/button';
import { openMenu } from '../../../components/menu';
import { Modal } from '../../../components/modal';
import { useParley } from '../../../shared/context';
import { plainText } from '../../../shared/plain-text';
import { isSingleChat } from '../../../shared/single-chat';
import { t } from '../../../shared/texts';
import { clock, day } from '../../../shared/time';
import { columns } from '../../../shared/viewport';
import { canSharePhotos, saveFile, sharePhotos } from '../../../widgets/files/file-actions';
import { filesOf, type Item, itemsOf, keyOf } from '../../../widgets/files/file-state';
import { inChat, showInChat } from '../../../widgets/files/show-in-chat';
import { currentOf } from '../../../widgets/messages/current';
import { canReact, canReply } from '../../../widgets/messages/read-only';
import { Name } from '../../../widgets/people/person';
import { forward, reply } from '../message/message-actions';
import { quickReactions } from '../message/reactions';
import { Film, Slides } from './slides';
import { Stage, type StageActions, type Step, stepTo } from './stage';

/** The zoom factor and pan distance of one button or key press. */
const ZOOM_STEP = 2;
const PAN_PX = 80;

interface Props {
  chat: Chat;
  /** The photo that the user has opened. */
  first: Item;
  /** Whether paging to the chat's other photos is disabled, so that they are not downloaded. */
  alone: boolean;
  onClose: () => void;
}

/** Shows the photos of a chat on the whole screen. */
export function Viewer({ chat, first, alone, onClose }: Props): JSX.Element {
  const parley = useParley();
  const [photos, setPhotos] = useState<readonly Item[]>([first]);
  const [shown, setShown] = useState(first);
  const current = shown.message;
  const [hidesBars, setHidesBars] = useState(false);
  const index = photos.findIndex(photo => keyOf(photo) === keyOf(shown));
  useEffect(() => {
    if (alone) return;
    void chat.photos(first.message.id).then(messages => {
      const all = messages.flatMap(itemsOf).filter(({ file }) => kindOf(file) === 'picture');
      if (all.some(photo => keyOf(photo) === keyOf(first))) setPhotos(all);
    });
  }, []);
  useEffect(
    () =>
      // A photo that is deleted or disappears must not stay on the screen.
      parley.onOutdated((_, ids) => {
        if (ids.includes(current.id)) onClose();
        else setPhotos(all => all.filter(({ message }) => !ids.includes(message.id)));
      }),
    [current.id],
  );

  const actions = useRef<StageActions>(null!);
  const stage = useMemo(() => new Stage(actions), []);
  const select = (photo: Item): void => {
    stage.reset();
    setShown(photo);
  };
  const canTurn = (step: Step): boolean => index + step in photos;
  const turn = (step: Step): void => void (canTurn(step) && select(photos[index + step]!));
  actions.current = { canTurn, turn, close: onClose, tap: () => setHidesBars(!hidesBars) };

  useLayoutEffect(() => {
    const listeners = new AbortController();
    const press = (event: KeyboardEvent): void => {
      // Ignore keys while a sheet or a menu is open above the viewer.
      if (document.querySelector('dialog[open]:focus-within:not(.viewer)')) return;
      setHidesBars(false);
      if (pressKey(event, stage, actions.current)) event.preventDefault();
    };
    addEventListener('keydown', press, { signal: listeners.signal });
    addEventListener('resize', () => stage.reset(), { signal: listeners.signal });
    return () => listeners.abort();
  }, []);
  useLayoutEffect(() => {
    // The thumbnail that had the focus may have left the film strip.
    const dialog = stage.element!.closest('dialog')!;
    if (!dialog.contains(document.activeElement)) dialog.focus();
  }, [index]);

  const isWide = columns.value > 1;
  const tools = <Tools chat={chat} photo={shown} stage={stage} onClose={onClose} />;
  const when = t('viewer.time', { day: day(current.time), time: clock(current.time) });
  const caption = current.content.type === 'text' && plainText(current.content);
  return (
    <Modal class={hidesBars ? 'viewer without-bars' : 'viewer'} label={t('viewer')} onClose={onClose}>
      <Slides chat={chat} photos={photos} index={index} stage={stage} />
      <div class="viewer-top">
        <IconButton icon="close" label={t('close')} onClick={onClose} />
        <div class="viewer-title" aria-live="polite" aria-atomic="true">
          {current.own ? <span class="name">{t('message.you')}</span> : <Name person={current.author} />}
          <small>
            <bdi>
              {when}
              {photos.length > 1 && ` · ${t('viewer.position', { number: index + 1, count: photos.length })}`}
            </bdi>
          </small>
        </div>
        {isWide && tools}
        {canSharePhotos() && (
          <IconButton
            icon="share"
            label={t('invite.share')}
            onClick={() => void sharePhotos(chat, current, [shown.index])}
          />
        )}
        <IconButton icon="download" label={t('save')} onClick={() => void saveFile(chat, current, shown.index)} />
      </div>
      <div class="viewer-bottom">
        {caption && (
          <p key={current.id} class="viewer-caption" dir="auto" tabIndex={0}>
            {caption}
          </p>
        )}
        {photos.length > 1 && (
          <div class="viewer-film">
            <IconButton
              icon="back"
              label={t('viewer.previous')}
              aria-disabled={!canTurn(-1)}
              onClick={() => turn(-1)}
            />
            <Film chat={chat} photos={photos} index={index} onSelect={select} />
            <IconButton icon="next" label={t('viewer.next')} aria-disabled={!canTurn(1)} onClick={() => turn(1)} />
          </div>
        )}
        {!isWide && <div class="viewer-tools">{tools}</div>}
      </div>
    </Modal>
  );
}

interface ToolsProps {
  chat: Chat;
  photo: Item;
  stage: Stage;
  onClose: () => void;
}

function Tools({ chat, photo: { message, index }, stage, onClose }: ToolsProps): JSX.Element {
  const context = { parley: useParley(), chat };
  /** Closes the dialog first: nothing outside an open dialog can take the focus. */
  const leave = (action: () => void) => (event: TargetedMouseEvent<HTMLElement>) => {
    event.currentTarget.closest('dialog')!.close();
    onClose();
    inChat(chat, action);
  };
  const show = (): void => showInChat(chat, message.id);
  // A single photo keeps its caption, as it does when its message is forwarded.
  const only = filesOf(message).length > 1 ? index : undefined;
  const react = ({ currentTarget: anchor }: TargetedMouseEvent<HTMLElement>): void => {
    const quick = quickReactions(context, currentOf(chat, message) ?? message, anchor);
    openMenu({ title: t('reaction.add'), quick, items: [], anchor });
  };
  return (
    <>
      {canReply(context) && (
        <IconButton icon="reply" label={t('message.reply')} onClick={leave(() => reply(context, message))} />
      )}
      {canReact(context, message) && (
        <IconButton icon="smile" label={t('reaction.add')} aria-haspopup="dialog" onClick={react} />
      )}
      {chat.can(message).forward && !isSingleChat && (
        <IconButton icon="forward" label={t('message.forward')} onClick={() => forward(chat, message, only)} />
      )}
      <IconButton
        icon="zoomOut"
        label={t('viewer.zoomOut')}
        aria-disabled={!stage.canZoomOut.value}
        onClick={() => stage.zoomBy(1 / ZOOM_STEP)}
      />
      <IconButton
        icon="zoomIn"
        label={t('viewer.zoomIn')}
        aria-disabled={!stage.canZoomIn.value}
        onClick={() => stage.zoomBy(ZOOM_STEP)}
      />
      <IconButton icon="chat" label={t('viewer.showInChat')} onClick={leave(show)} />
    </>
  );
}

/** Handles a key, and returns whether it was consumed. The arrows pan a zoomed photo, and otherwise switch photos. */
function pressKey({ key, ctrlKey, metaKey, altKey }: KeyboardEvent, stage: Stage, { turn }: StageActions): boolean {
  if (ctrlKey || metaKey || altKey) return false;
  const x = key === 'ArrowRight' ? 1 : key === 'ArrowLeft' ? -1 : 0;
  const y = key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;
  if ((x || y) && stage.canZoomOut.peek()) stage.panBy(-x * PAN_PX, -y * PAN_PX);
  else if (x) turn(stepTo(x));
  else if (key === '+' || key === '=') stage.zoomBy(ZOOM_STEP);
  else if (key === '-') stage.zoomBy(1 / ZOOM_STEP);
  else if (key === '0') stage.reset();
  else return false;
  return true;
}
