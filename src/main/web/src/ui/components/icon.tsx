import type { JSX } from 'preact';

/** SVG paths on a square of 24 by 24. Directional icons are mirrored in right-to-left languages. */
const ICONS = {
  back: 'M15 4l-8 8 8 8',
  add: 'M12 4v16M4 12h16',
  find: 'M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 1 0 0-13zM15.5 15.5L21 21',
  more: 'M5 12h.01M12 12h.01M19 12h.01',
  close: 'M5 5l14 14M19 5L5 19',
  reply: 'M10 5l-6 6 6 6M4 11h16v8',
  copy: 'M8 8h12v12H8zM16 8V4H4v12h4',
  info: 'M12 4a8 8 0 1 0 0 16 8 8 0 1 0 0-16zM12 11v5M12 8h.01',
  down: 'M12 4v15M5 12l7 7 7-7',
  attach: 'M19 11l-8 8a4 4 0 0 1-6-6l9-9a3 3 0 0 1 4 4l-9 9',
  file: 'M6 3h8l4 4v14H6zM14 3v4h4',
} as const;

const MIRRORED = new Set<keyof typeof ICONS>(['back', 'reply']);

export type IconName = keyof typeof ICONS;

export function Icon({ name }: { name: IconName }): JSX.Element {
  return (
    <svg class={MIRRORED.has(name) ? 'icon mirrored' : 'icon'} viewBox="0 0 24 24" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}
