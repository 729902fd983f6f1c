import type { ComponentChildren, JSX, TargetedKeyboardEvent, TargetedMouseEvent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { columns, hasMouse } from '../shared/viewport';
import { Icon, type IconName } from './icon';
import { Modal, present } from './modal';
import { Card, Row } from './row';
import { Sheet } from './sheet';

export interface MenuItem {
  readonly icon: IconName;
  readonly label: string;
  /** A short text at the end, such as "Read by 9". */
  readonly value?: string;
  /** A letter that selects the item. */
  readonly key?: string;
  /** Whether the action is destructive. Such items come last. */
  readonly danger?: boolean;
  readonly select: () => void;
}

/** One of a row of small buttons above the items, such as a reaction. */
export interface QuickChoice {
  readonly content: ComponentChildren;
  /** The accessible name, if the content is an icon. */
  readonly label?: string;
  readonly checked?: boolean;
  readonly select: () => void;
}

/** The button below which a menu opens, or the place of a right click. */
export type Anchor = Element | { readonly x: number; readonly y: number };

interface Options {
  readonly title: string;
  /** Whether to show the title on a phone, where the sheet may cover the menu's subject. */
  readonly showTitle?: boolean;
  /** A preview of the menu's subject, shown above the items on a phone. */
  readonly preview?: ComponentChildren;
  readonly quick?: readonly QuickChoice[];
  /** Items that are false are left out. */
  readonly items: readonly (MenuItem | false | undefined)[];
  readonly anchor: Anchor;
  readonly onClose?: () => void;
}

interface Props extends Omit<Options, 'items' | 'onClose'> {
  readonly items: readonly MenuItem[];
  readonly onClose: () => void;
}

/** Whether menus open at their anchor, and not as sheets. */
export const hasPopups = (): boolean => hasMouse && columns.peek() > 1;

/** Opens a list of actions: a sheet on phones, and a menu at the anchor on desktops. */
export function openMenu(options: Options): void {
  const Menu = hasPopups() ? PopupMenu : SheetMenu;
  const items = options.items.filter(item => !!item);
  present(close => (
    <Menu
      {...options}
      items={items}
      onClose={() => {
        close();
        options.onClose?.();
      }}
    />
  ));
}

/** Closes the dialog first: the action may move the focus, and nothing outside an open dialog can take it. */
function select(
  item: MenuItem | QuickChoice,
  { currentTarget }: { currentTarget: Element },
  onClose: () => void,
): void {
  currentTarget.closest('dialog')!.close();
  onClose();
  item.select();
}

function SheetMenu({ title, showTitle, preview, quick = [], items, onClose }: Props): JSX.Element {
  const groups = [items.filter(item => !item.danger), items.filter(item => item.danger)];
  return (
    <Sheet title={title} hideTitle={!showTitle} onClose={onClose}>
      {preview}
      {quick.length > 0 && (
        <div class="quick-choices">
          {quick.map(choice => (
            <button
              type="button"
              aria-label={choice.label}
              aria-pressed={choice.checked}
              onClick={event => select(choice, event, onClose)}
            >
              {choice.content}
            </button>
          ))}
        </div>
      )}
      {groups.map(
        group =>
          group.length > 0 && (
            <Card>
              {group.map(item => (
                <Row
                  icon={item.icon}
                  label={item.label}
                  danger={item.danger}
                  onClick={event => select(item, event, onClose)}
                >
                  {item.value}
                </Row>
              ))}
            </Card>
          ),
      )}
    </Sheet>
  );
}

function PopupMenu({ title, quick = [], items, anchor, onClose }: Props): JSX.Element {
  const press = (event: TargetedKeyboardEvent<HTMLElement>): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const next = neighbour(event.currentTarget, event.key);
    const item = items.find(({ key }) => key === event.key.toUpperCase());
    if (next) next.focus();
    else if (item) select(item, event, onClose);
    else if (event.key === 'Tab') onClose();
    else return;
    event.preventDefault();
  };
  const hover = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => currentTarget.focus();
  return (
    <Popup label={title} anchor={anchor} onClose={onClose}>
      <div class="menu" role="menu" aria-label={title} onKeyDown={press}>
        {quick.length > 0 && (
          <div class="quick-choices" role="group">
            {quick.map((choice, index) => (
              <button
                type="button"
                role={choice.checked === undefined ? 'menuitem' : 'menuitemcheckbox'}
                autofocus={index === 0 && items.length === 0}
                aria-label={choice.label}
                aria-checked={choice.checked}
                onMouseMove={hover}
                onClick={event => select(choice, event, onClose)}
              >
                {choice.content}
              </button>
            ))}
          </div>
        )}
        {items.map((item, index) => (
          <button
            type="button"
            role="menuitem"
            class={item.danger ? 'alarm' : undefined}
            autofocus={index === 0}
            aria-keyshortcuts={item.key}
            onMouseMove={hover}
            onClick={event => select(item, event, onClose)}
          >
            <Icon name={item.icon} />
            <span>{item.label}</span>
            {item.key && <kbd aria-hidden="true">{item.key}</kbd>}
          </button>
        ))}
      </div>
    </Popup>
  );
}

/** Returns the button to focus after a navigation key. The quick choices form one row, in which left and right move. */
function neighbour(menu: HTMLElement, key: string): HTMLElement | undefined {
  const focused = document.activeElement as HTMLElement;
  const quick = [...menu.querySelectorAll<HTMLElement>('.quick-choices > button')];
  const inQuick = quick.indexOf(focused);
  const right = document.dir === 'rtl' ? -1 : 1;
  const sideways = { ArrowRight: right, ArrowLeft: -right }[key];
  if (sideways) return inQuick < 0 ? undefined : quick.at((inQuick + sideways) % quick.length);
  const rows = [...quick.slice(0, 1), ...menu.querySelectorAll<HTMLElement>(':scope > button')];
  const at = inQuick < 0 ? rows.indexOf(focused) : 0;
  const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[key];
  return next === undefined ? undefined : rows.at(next % rows.length);
}

interface PopupProps {
  label: string;
  anchor: Anchor;
  onClose: () => void;
  children: ComponentChildren;
}

/** A card that opens at an anchor, on desktops. */
export function Popup({ label, anchor, onClose, children }: PopupProps): JSX.Element {
  const popup = useRef<HTMLDivElement>(null);
  // The popup can be measured only after the child's effect has opened its dialog.
  useLayoutEffect(() => place(popup.current!, anchor), []);
  return (
    <Modal class="menu-layer" label={label} onClose={onClose}>
      <div ref={popup} class="popup">
        {children}
      </div>
    </Modal>
  );
}

const MARGIN_PX = 8;

/** Puts the menu below its anchor, or above it where there is no room, and always inside the window. */
function place(menu: HTMLElement, anchor: Anchor): void {
  const box = anchor instanceof Element ? anchor.getBoundingClientRect() : new DOMRect(anchor.x, anchor.y);
  const { offsetWidth: width, offsetHeight: height } = menu;
  const left = box.left + width + MARGIN_PX > innerWidth ? box.right - width : box.left;
  const top = box.bottom + height + MARGIN_PX > innerHeight ? box.top - height - 4 : box.bottom + 4;
  menu.style.left = `${Math.max(MARGIN_PX, left)}px`;
  menu.style.top = `${Math.max(MARGIN_PX, top)}px`;
}
