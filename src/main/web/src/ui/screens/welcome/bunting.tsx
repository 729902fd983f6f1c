import type { JSX } from 'preact';
import { BLACK, BLUE, PATTERNS, RED, WHITE, YELLOW } from '../../components/flag';

const FLAGS = [
  [3, WHITE, RED],
  [0, YELLOW, BLUE],
  [8, WHITE, RED],
  [7, YELLOW, RED],
  [0, WHITE, BLUE],
  [2, YELLOW, RED],
  [4, WHITE, BLACK],
  [5, YELLOW, BLACK],
  [1, RED, WHITE],
] as const;

/** The bunting's geometry in pixels. Each arc is a parabola, a little wider than a phone. */
const STEP = 45;
const WIDTH = STEP * (FLAGS.length + 0.5);
const SAG = 42;
const FLAG_SIZE = 33;

/** Copies of the arc to both sides fill the widest screens. */
const COPIES = [-4, -3, -2, -1, 1, 2, 3, 4];

/** A string of signal flags across the screen. */
export function Bunting(): JSX.Element {
  return (
    <svg class="bunting" aria-hidden="true">
      <g id="bunting-arc">
        <path fill="none" stroke="#ffffffb0" stroke-width="1.5" d={`M${-WIDTH / 2} 0Q0 ${2 * SAG} ${WIDTH / 2} 0`} />
        {FLAGS.map(([pattern, ground, figure], index) => {
          const x = (index - (FLAGS.length - 1) / 2) * STEP;
          const y = SAG * (1 - ((2 * x) / WIDTH) ** 2);
          const degrees = (Math.atan((-8 * SAG * x) / WIDTH ** 2) * 180) / Math.PI;
          return (
            <g transform={`translate(${x} ${y + 1})rotate(${degrees})scale(${FLAG_SIZE / 12})translate(-6)`}>
              <path fill={ground} d="M0 0h12v12H0z" />
              <path fill={figure} fill-rule="evenodd" d={PATTERNS[pattern]} />
            </g>
          );
        })}
      </g>
      {COPIES.map(copy => (
        <use href="#bunting-arc" x={copy * WIDTH} />
      ))}
    </svg>
  );
}
