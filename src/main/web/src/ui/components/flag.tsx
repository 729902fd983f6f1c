import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Person } from '../../model';
import { useParley } from '../shared/context';

/**
 * A flag is an identicon of an address: one of nine patterns in one of twelve pairs of colours. It stands for
 * servers, and for people whose name is unknown.
 */
interface Flag {
  pattern: string;
  ground: string;
  figure: string;
}

export const RED = '#c8281e';
export const BLUE = '#1746a2';
export const YELLOW = '#ffc83d';
export const WHITE = '#ffffff';
export const BLACK = '#14233b';

/** Colour pairs that colour-blind people can distinguish too. Each is used in both orders. */
const PAIRS = [
  [BLUE, WHITE],
  [RED, WHITE],
  [BLACK, WHITE],
  [BLUE, YELLOW],
  [RED, YELLOW],
  [BLACK, YELLOW],
] as const;

/** SVG paths on a square of 12 by 12. The stripes and crosses of national flags are avoided. */
export const PATTERNS = [
  'M3.5 3.5h5v5h-5z',
  'M0 0h12L0 12z',
  'M0 0h12v12z',
  'M0 0h6v6H0zM6 6h6v6H6z',
  'M4 0h4v4H4zM0 4h4v4H0zM8 4h4v4H8zM4 8h4v4H4z',
  'M2 2h8v8H2zM4.5 4.5v3h3v-3z',
  'M6 0l6 6-6 6-6-6z',
  'M4 0h4L0 8V4zM12 0v4L4 12H0zM12 8v4H8z',
  'M0 12L6 0l6 12z',
] as const;

const FLAGS = PATTERNS.length * PAIRS.length * 2;

/**
 * The address digits that determine the identicon. The short form shows the ends instead, so an attacker has to match
 * both.
 */
const FIRST_DIGIT = 12;
const DIGITS = 16;

function flagOf(address: string): Flag {
  const hex = address.replace(/^0x/, '').slice(FIRST_DIGIT, FIRST_DIGIT + DIGITS);
  const number = Number(BigInt(`0x${hex || '0'}`) % BigInt(FLAGS));
  const pair = PAIRS[(number >> 1) % PAIRS.length]!;
  const [ground, figure] = number % 2 ? pair : [pair[1], pair[0]];
  return { pattern: PATTERNS[Math.floor(number / (PAIRS.length * 2))]!, ground, figure };
}

/** People have square flags, groups swallow-tailed ones, channels tapered ones, and nodes round ones. */
const SHAPES = {
  dialog: 'M2.6 0h6.8Q12 0 12 2.6v6.8Q12 12 9.4 12H2.6Q0 12 0 9.4V2.6Q0 0 2.6 0z',
  group: 'M2.6 0H12v.5L9.6 6l2.4 5.5v.5H2.6Q0 12 0 9.4V2.6Q0 0 2.6 0z',
  channel: 'M1 0l11 2.6v6.8L1 12q-1 0-1-1V1q0-1 1-1z',
  node: 'M6 0a6 6 0 0 0 0 12A6 6 0 0 0 6 0z',
} as const;

type FlagShape = keyof typeof SHAPES;

/** The SVG clip paths of the identicons, rendered once per document. */
export function FlagShapes(): JSX.Element {
  return (
    <svg class="visually-hidden" aria-hidden="true">
      {Object.entries(SHAPES).map(([shape, outline]) => (
        <clipPath id={`${shape}-flag`}>
          <path d={outline} />
        </clipPath>
      ))}
    </svg>
  );
}

interface Frame {
  shape: FlagShape;
  size: number;
  isLogo?: boolean;
}

function FlagSvg({ flag, ...frame }: Frame & { flag: Flag }): JSX.Element {
  return (
    <Shaped {...frame}>
      <path fill={flag.ground} d="M0 0h12v12H0z" />
      <path fill={flag.figure} fill-rule="evenodd" d={flag.pattern} />
    </Shaped>
  );
}

/** Draws something inside a flag's shape. */
function Shaped({ shape, size, isLogo, children }: Frame & { children: ComponentChildren }) {
  return (
    <svg class={isLogo ? 'flag logo' : 'flag'} width={size} height={size} viewBox="0 0 12 12" aria-hidden="true">
      <g clip-path={`url(#${shape}-flag)`}>
        {children}
        <path class="hem" d={SHAPES[shape]} />
      </g>
    </svg>
  );
}

const COLOURS = 12;

/** A class that sets `--name-colour`. */
export const colourClass = (address: string): string => `colour-${parseInt(address.slice(-2), 16) % COLOURS}`;

/** The first letters of a name's first and last word. A short first word with a number, such as "U10", stays whole. */
function initialsOf(name: string): string[] {
  const words = (name.match(/[\p{L}\p{N}]\S*/gu) ?? []).map(word => [...word]);
  const [first = []] = words;
  if (first.length <= 3 && /\p{N}/u.test(first.join(''))) return first;
  return words.filter(word => word === first || word === words.at(-1)).map(([letter]) => letter!.toUpperCase());
}

/** The letters are generated content: as part of a picture they belong to no label, selection or search. */
function Initials({ letters, address, shape }: { letters: string[]; address: string; shape: FlagShape }) {
  // The view box is large enough for the font to exceed a browser's minimum font size.
  return (
    <svg viewBox="0 0 48 48">
      <foreignObject width={48} height={48}>
        <div
          class={colourClass(address)}
          // Arabic letters must not join into a word.
          data-text={letters.join('\u200c')}
          style={{
            background: 'var(--name-colour)',
            color: 'var(--on-peter)',
            font: `600 ${[22, 18, 15][letters.length - 1]}px/48px var(--text)`,
            textAlign: 'center',
            whiteSpace: 'nowrap',
            // The other shapes lose some of their right side.
            paddingRight: shape === 'dialog' ? 0 : '6px',
          }}
        />
      </foreignObject>
    </svg>
  );
}

interface Props {
  address: string;
  /** Without a name or a photo, the identicon is shown. */
  name?: string | undefined;
  shape?: FlagShape;
  /** The size in pixels. */
  size?: number;
  /** The URL of a photo. */
  picture?: string;
}

/** The avatar of a person, a group, a channel or a node. A person's colour outlasts a key change. */
export function FlagOf({ address: key, name = '', shape = 'dialog', size = 48, picture }: Props): JSX.Element {
  const { application, people } = useParley();
  const [broken, setBroken] = useState<string>();
  if (key === application?.address && 'logo' in document.documentElement.dataset) return <Logo size={size} />;
  const address = shape === 'dialog' ? people.firstKey(key) : key;
  const letters = initialsOf(name);
  const hasPhoto = !!picture && picture !== broken;
  if (!hasPhoto && letters.length === 0) return <FlagSvg flag={flagOf(address)} shape={shape} size={size} />;
  return (
    <Shaped shape={shape} size={size}>
      {hasPhoto ? (
        <image
          href={picture}
          width={12}
          height={12}
          preserveAspectRatio="xMidYMid slice"
          onError={() => setBroken(picture)}
        />
      ) : (
        <Initials letters={letters} address={address} shape={shape} />
      )}
    </Shaped>
  );
}

/** A person's photo, or else their initials. */
export function PersonFlag({
  person,
  size,
}: {
  person: Pick<Person, 'address' | 'name' | 'picture'>;
  size?: number;
}): JSX.Element {
  return <FlagOf address={person.address} name={person.name} picture={person.picture} size={size} />;
}

/** The avatar of the Note to self: a bookmark, which no identicon resembles. */
export function NoteFlag({ size = 48 }: { size?: number }): JSX.Element {
  return (
    <FlagSvg
      flag={{ ground: BLUE, figure: WHITE, pattern: 'M3.8 2.8h4.4v6.6L6 7.7 3.8 9.4z' }}
      shape="dialog"
      size={size}
    />
  );
}

/** Parley's logo: the signal flag P, called the Blue Peter. A hosting application can replace it. */
export function Logo({ size = 28 }: { size?: number }): JSX.Element {
  return <FlagSvg flag={{ ground: BLUE, figure: WHITE, pattern: PATTERNS[0] }} shape="dialog" size={size} isLogo />;
}
