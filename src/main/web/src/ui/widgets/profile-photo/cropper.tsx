import type { JSX, TargetedPointerEvent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Icon } from '../../components/icon';
import { t } from '../../shared/texts';
import { type Crop, drawCrop, inside, sideOf } from './square';

const PREVIEW_PX = 480;
const CLOSEST_ZOOM = 4;
const ARROWS: Record<string, readonly [number, number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

interface Props {
  photo: HTMLCanvasElement;
  crop: Crop;
  onChange: (crop: Crop) => void;
}

/** Shows the chosen square of a photo. Dragging or the arrow keys move it, and a slider zooms. */
export function Cropper({ photo, crop, onChange }: Props): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => drawCrop(photo, crop, canvas.current!), [photo, crop]);
  useLayoutEffect(() => canvas.current!.focus(), [photo]);
  /** Moves the photo by fractions of the square. */
  const move = (right: number, down: number): void => {
    const side = sideOf(photo, crop.zoom);
    onChange(inside(photo, { ...crop, x: crop.x - right * side, y: crop.y - down * side }));
  };
  const drag = (start: TargetedPointerEvent<HTMLCanvasElement>): void => {
    const square = start.currentTarget;
    square.setPointerCapture(start.pointerId);
    square.onpointermove = ({ clientX, clientY }) =>
      move((clientX - start.clientX) / square.clientWidth, (clientY - start.clientY) / square.clientWidth);
    square.onpointerup = square.onpointercancel = () => (square.onpointermove = null);
  };
  const press = (event: KeyboardEvent): void => {
    const arrow = ARROWS[event.key];
    if (!arrow) return;
    event.preventDefault();
    move(arrow[0] / 20, arrow[1] / 20);
  };
  return (
    <div class="cropper">
      <canvas
        ref={canvas}
        width={PREVIEW_PX}
        height={PREVIEW_PX}
        tabIndex={0}
        role="application"
        aria-label={t('photo.move')}
        onPointerDown={drag}
        onKeyDown={press}
      />
      <span>
        <Icon name="zoomOut" />
        <input
          type="range"
          min={1}
          max={CLOSEST_ZOOM}
          step={0.05}
          value={crop.zoom}
          aria-label={t('photo.zoom')}
          onInput={event => onChange(inside(photo, { ...crop, zoom: event.currentTarget.valueAsNumber }))}
        />
        <Icon name="zoomIn" />
      </span>
    </div>
  );
}
