/** Paints the sample's photos. Every scene is 1000 units high, and has x = 0 in its middle. */
import type { Attachment } from 'model';

type Fill = string | CanvasGradient;

const EDGE = 1100;
const HORIZON = 580;

class Painter {
  private seed = 7;

  constructor(readonly context: CanvasRenderingContext2D) {}

  /** The same numbers in every run, so that screenshots do not change. */
  random(from: number, to: number): number {
    this.seed = (this.seed * 16_807) % 2_147_483_647;
    return from + (this.seed / 2_147_483_647) * (to - from);
  }

  gradient(top: number, bottom: number, ...colours: string[]): CanvasGradient {
    const gradient = this.context.createLinearGradient(0, top, 0, bottom);
    colours.forEach((colour, i) => gradient.addColorStop(i / (colours.length - 1), colour));
    return gradient;
  }

  /** Fills an SVG path. */
  shape(fill: Fill, path: string): void {
    this.context.fillStyle = fill;
    this.context.fill(new Path2D(path));
  }

  line(colour: string, width: number, path: string): void {
    Object.assign(this.context, { strokeStyle: colour, lineWidth: width, lineCap: 'round', lineJoin: 'round' });
    this.context.stroke(new Path2D(path));
  }

  oval(fill: Fill, x: number, y: number, width: number, height = width): void {
    this.shape(
      fill,
      `M${x - width} ${y}a${width} ${height} 0 1 0 ${2 * width} 0a${width} ${height} 0 1 0 ${-2 * width} 0`,
    );
  }

  band(top: number, bottom: number, ...colours: string[]): void {
    this.shape(this.gradient(top, bottom, ...colours), `M${-EDGE} ${top}H${EDGE}V${bottom}H${-EDGE}z`);
  }

  /** A soft spot of a colour with six digits. */
  glow(colour: string, x: number, y: number, width: number, height = width): void {
    this.at(x, y, { scaleY: height / width }, () => {
      const gradient = this.context.createRadialGradient(0, 0, 0, 0, 0, width);
      ['cc', '66', '1f', '00'].forEach((alpha, i) => gradient.addColorStop(i / 3, colour + alpha));
      this.oval(gradient, 0, 0, width);
    });
  }

  at(x: number, y: number, { turn = 0, scale = 1, scaleY = 1, alpha = 1 }, paint: () => void): void {
    this.context.save();
    this.context.translate(x, y);
    this.context.rotate(turn);
    this.context.scale(scale, scale * scaleY);
    this.context.globalAlpha *= alpha;
    paint();
    this.context.restore();
  }

  /** Paints something that stands on the water at its own y = 0, and its reflection. */
  afloat(x: number, y: number, paint: () => void): void {
    const { seed } = this;
    this.at(x, y, { scaleY: -0.8, alpha: 0.3 }, paint);
    this.seed = seed;
    this.at(x, y, {}, paint);
  }

  hills(fill: Fill, height: number): void {
    const [a, b, c] = [this.random(0, 6), this.random(0, 6), this.random(0, 6)];
    let path = `M${-EDGE} 0`;
    for (let x = -EDGE; x <= EDGE; x += 10) {
      const wave = 0.3 * Math.sin(x / 310 + a) + 0.12 * Math.sin(x / 130 + b) + 0.03 * Math.sin(x / 41 + c);
      path += `L${x} ${-height * (0.6 + wave)}`;
    }
    this.shape(fill, `${path}V0z`);
  }

  /** Fir trees, which become smaller from `from` to `to`. */
  forest(colour: string, from: number, to: number, height: number): void {
    for (let part = 0; part < 1; part += 13 / Math.abs(to - from)) {
      const size = height * (1 - 0.75 * part) * this.random(0.55, 1);
      this.at(from + part * (to - from), 0, { scale: size / 100 }, () =>
        this.shape(colour, 'M0-100l11 30h-5l13 30h-6l15 40h-56l15-40h-6l13-30h-5z'),
      );
    }
  }

  clouds(colour: string, top: number, bottom: number): void {
    for (let i = 0; i < 26; i++) {
      this.glow(colour, this.random(-EDGE, EDGE), this.random(top, bottom), this.random(140, 380), this.random(12, 40));
    }
  }

  /** Glints on the water around `x`, which grow towards the viewer. */
  ripples(colour: string, x: number, spread: number, count: number, top = HORIZON): void {
    for (let i = 0; i < count; i++) {
      const near = this.random(0, 1) ** 1.5;
      const aside = this.random(-1, 1) * this.random(0.3, 1) * spread * (0.5 + near);
      this.oval(colour, x + aside, top + 6 + near * (1000 - top), this.random(12, 46) * (0.6 + near), 1 + 2.2 * near);
    }
  }

  birds(colour: string, x: number, y: number): void {
    for (const [right, down, scale] of [
      [0, 0, 1],
      [70, -40, 0.8],
      [115, 14, 0.6],
    ] as const) {
      this.at(x + right, y + down, { scale, turn: -0.15 }, () => this.line(colour, 4, 'M-24-4q14-12 24 4q10-16 24-4'));
    }
  }
}

function sunrise(p: Painter): void {
  p.band(0, HORIZON, '#34437f', '#8767a6', '#e58f98', '#ffd09a');
  p.clouds('#ffbfae', 90, 380);
  p.glow('#ffe7ae', 230, 400, 480);
  p.oval('#fff8dc', 230, 395, 62);
  p.band(HORIZON, 1000, '#fbc49a', '#cf8598', '#6d5a96', '#2e3769');
  p.afloat(0, HORIZON, () => {
    p.hills(p.gradient(-160, 0, '#a3739f', '#e0a09f'), 150);
    p.hills(p.gradient(-90, 0, '#6b5489', '#a0719a'), 80);
    p.forest('#352f5c', -900, -220, 190);
    p.forest('#413868', 900, 470, 130);
  });
  p.ripples('#ffffff21', 0, EDGE, 220);
  p.ripples('#fff1c4b0', 230, 90, 130);
  p.birds('#352f5c', -260, 250);
  p.afloat(-170, 790, () => {
    p.shape('#1c1a3a', 'M-340-18q340 14 680 0q-40 18-110 18h-460q-70 0-110-18');
    for (const x of [-165, -55, 55, 165]) {
      p.line('#1c1a3a', 19, `M${x} -20l-12-42`);
      p.oval('#1c1a3a', x - 15, -87, 12);
      p.line('#1c1a3a', 8, `M${x - 12} -62l26 18l20-2M${x} -18l30-14l24 16`);
      p.line('#1c1a3a', 4, `M${x + 34} -46l-118 62`);
    }
  });
}

function boathouse(p: Painter): void {
  p.band(0, HORIZON + 40, '#5d9fd8', '#a9d0ec', '#f4efdc');
  p.clouds('#ffffff', 60, 330);
  p.band(HORIZON + 40, 1000, '#b4d3d0', '#56979f', '#1f566b');
  p.afloat(0, HORIZON + 40, () => {
    p.hills(p.gradient(-330, 0, '#7fa5bd', '#c6d9d6'), 330);
    p.hills(p.gradient(-200, 0, '#5c9078', '#8db592'), 190);
    p.forest('#3a735c', 900, -150, 300);
    p.forest('#27574a', -900, -260, 260);
  });
  p.afloat(110, HORIZON + 80, () => {
    p.shape('#8f2c24', 'M130-24v-160h190v160z');
    p.shape('#bf4133', 'M-170-24v-160l150-120l150 120v160z');
    for (let x = -150; x < 130; x += 20) p.line('#00000018', 2, `M${x} -26V${-300 + 0.8 * Math.abs(x + 20)}`);
    p.shape('#38404e', 'M-20-312h196l166 134h-198z');
    p.line('#fbf6ea', 10, 'M-182-174l162-130l162 130');
    p.shape('#2b2226', 'M-105-24v-112q85-44 170 0v112z');
    p.line('#fbf6ea', 7, 'M-105-26v-110q85-44 170 0v110M175-140h40v50h-40zM245-140h40v50h-40z');
    p.oval('#fbf6ea', -20, -218, 22);
    p.oval('#4a7394', -20, -218, 15);
    p.shape('#c9a373', 'M-480-28h830v14h-830z');
    for (let x = -460; x < 350; x += 100) p.line('#5b4433', 10, `M${x} -10v12`);
    p.line('#fbf6ea', 5, 'M-400-30v-250');
    p.shape('#1746a2', 'M-397-280h74v60h-74z');
    p.shape('#ffffff', 'M-373-260h26v20h-26z');
  });
  p.ripples('#ffffff38', 0, EDGE, 260, HORIZON + 90);
}

/** A boat for eight, from above. */
function eight(p: Painter): void {
  p.band(0, 1000, '#0c5568', '#14808a', '#0d5e70');
  p.glow('#4fc2b8', 420, 160, 800, 520);
  p.at(0, 500, { turn: -0.3 }, () => {
    for (let i = 0; i < 420; i++) p.oval('#ffffff14', p.random(-EDGE, EDGE), p.random(-800, 800), p.random(20, 70), 3);
    for (const side of [-1, 1]) p.line('#ffffff24', 9, `M660 0Q0 ${side * 70} ${-EDGE} ${side * 170}`);
    const hull = 'M-680 0Q0-84 680 0Q0 84-680 0';
    p.at(-12, 22, {}, () => p.shape('#04283555', hull));
    p.shape('#fbf6ea', hull);
    p.shape('#b98a55', 'M-440-12Q0-48 420-12v24Q0 48-440 12z');
    for (let seat = 0; seat < 8; seat++) {
      p.at(-330 + seat * 98, 0, { scaleY: seat % 2 ? 1 : -1 }, () => {
        for (const size of [24, 44, 66]) p.oval('#ffffff17', -20, 290, size);
        p.line('#17222f', 7, 'M-44-10L50 240');
        p.line('#ffc83d', 24, 'M50 240l19 50');
        p.line('#e9b48c', 10, 'M0-22l-42 10M0 22l-32 2');
        p.oval('#1746a2', 4, 0, 17, 30);
        p.oval(['#3b2a20', '#d9a650', '#ffffff'][seat % 3]!, 0, 0, 14);
      });
    }
    p.oval('#c8281e', -430, 0, 17);
  });
}

function oars(p: Painter): void {
  p.band(0, 1000, '#2a6cc4', '#7db6ea', '#e3f0f7');
  p.clouds('#ffffff', 480, 1000);
  p.glow('#ffffff', 260, 80, 380);
  p.birds('#ffffff', -170, 170);
  ['#c8281e', '#1746a2', '#ffc83d', '#1746a2'].forEach((colour, i) =>
    p.at(-60 + i * 40, 1100, { turn: (i - 1.5) * 0.115, scale: i % 3 ? 1 : 0.93 }, () => {
      p.line('#1d2735', 14, 'M0 0v-580');
      p.shape('#fdfbf4', 'M-9-560q-38-50-38-120v-110q47-14 94 0v110q0 70-38 120z');
      p.shape(colour, 'M-47-790q47-14 94 0v50l-47 36l-47-36zM-47-716l47 36l47-36v20l-47 36l-47-36z');
      p.shape('#14233b17', 'M0-560v-237q25 0 47 7v110q0 70-38 120z');
    }),
  );
}

function pier(p: Painter): void {
  p.band(0, HORIZON, '#6fa3cf', '#c3d7e2', '#ffe6bd');
  p.clouds('#fff6e6', 80, 420);
  p.glow('#fff3cf', -430, 470, 520);
  p.band(HORIZON, 1000, '#d5dcd0', '#6ba0b4', '#27587b');
  p.afloat(0, HORIZON, () => p.hills(p.gradient(-110, 0, '#8ba6bd', '#c2cdcd'), 100));
  p.ripples('#ffffff40', 0, EDGE, 300);
  p.afloat(400, HORIZON + 50, () => {
    p.shape('#fbf6ea', 'M-44-20l14-250h60l14 250z');
    p.shape('#c8382c', 'M-41-75l3-50h76l3 50zM-35-175l3-50h64l3 50zM-32-316l32-30l32 30z');
    p.shape('#ffd166', 'M-22-316h44v40h-44z');
    p.shape('#343f52', 'M-42-280h84v12h-84zM-130 0l30-26l70-8l110 6l50 28z');
  });
  p.shape(p.gradient(HORIZON, 1000, '#c9aa80', '#7d583b'), 'M330 612h50L260 1000H-300z');
  for (let step = 1; step < 26; step++) {
    const near = (step / 25) ** 2.2;
    const [left, right, y] = [330 - 630 * near, 380 - 120 * near, 612 + 388 * near];
    p.line('#3d291c55', 1 + 3 * near, `M${left} ${y}H${right}`);
    if (step % 4 === 2)
      p.line('#4a3425', 5 + 24 * near, `M${left} ${y}v${-14 - 100 * near}M${right} ${y}v${-14 - 100 * near}`);
  }
  p.afloat(-400, HORIZON + 110, () => sailingBoat(p));
  p.birds('#44546c', -40, 260);
}

function sailingBoat(p: Painter): void {
  p.shape('#fffaf0', 'M-4-44v-270q-80 130-112 270z');
  p.shape('#f0a04b', 'M6-44v-236q84 110 104 236z');
  p.line('#2a3348', 5, 'M0-30v-292');
  p.shape('#22304d', 'M-132-32h264l-40 32h-200z');
}

function sailing(p: Painter): void {
  p.band(0, HORIZON, '#1f5fa8', '#7fbde0', '#fdeccb');
  p.clouds('#ffffff', 120, 460);
  p.band(HORIZON, 1000, '#8fcfd2', '#2b8ca8', '#114a73');
  p.afloat(0, HORIZON, () => p.hills(p.gradient(-130, 0, '#5f8fae', '#a9c9cd'), 120));
  p.ripples('#ffffff45', 0, 700, 260);
  p.afloat(0, HORIZON + 150, () => p.at(0, 0, { scale: 1.45 }, () => sailingBoat(p)));
}

const SCENES = { sunrise, boathouse, eight, oars, pier };

/** Larger photos would only slow the tests down. */
const MAX_SIDE = 1100;

/** A photo of the announced shape. It shows the scene that its name begins with, or a sailing boat. */
export function paintPhoto({ name, ...size }: Attachment): Blob {
  const scale = Math.min(1, MAX_SIDE / Math.max(size.width, size.height));
  const [width, height] = [Math.ceil(size.width * scale), Math.ceil(size.height * scale)];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const painter = new Painter(canvas.getContext('2d')!);
  const scene = Object.entries(SCENES).find(([start]) => name.startsWith(start))?.[1] ?? sailing;
  painter.at(width / 2, 0, { scale: height / 1000 }, () => scene(painter));
  // Unlike `toBlob`, this does not wait until the page is idle.
  const bytes = Uint8Array.from(atob(canvas.toDataURL('image/jpeg', 0.9).split(',')[1]!), byte => byte.charCodeAt(0));
  return new Blob([bytes], { type: 'image/jpeg' });
}
