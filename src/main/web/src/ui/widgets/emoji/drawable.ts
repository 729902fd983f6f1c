const FLAG = /^\p{Regional_Indicator}{2}$/u;
/** A code point for which no font has a glyph. */
const UNASSIGNED = '\u{10FFFF}';

/**
 * Returns a test of whether the system's fonts have an emoji. They draw one that they lack as a box, or as several
 * parts side by side, and the width shows both. It reads no pixels, since some browsers falsify those or ask the user.
 */
export function createDrawingTest(): (emoji: string) => boolean {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) return () => true;
  context.font = `24px ${getComputedStyle(document.body).fontFamily}`;
  const widthOf = (text: string): number => context.measureText(text).width;
  const usual = widthOf('😀');
  const box = widthOf(UNASSIGNED);
  return emoji => {
    const width = widthOf(emoji);
    if (width > 1.4 * usual || (width === box && box !== usual)) return false;
    // Windows draws a flag as two narrow letters.
    return !FLAG.test(emoji) || width < 0.9 * [...emoji].reduce((sum, letter) => sum + widthOf(letter), 0);
  };
}
