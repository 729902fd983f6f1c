// The oldest supported browsers. The build lowers syntax and CSS to them, and checks what it cannot lower.
import { readFile } from 'node:fs/promises';

/** By their names in MDN's compatibility data. `#outdated` in index.html and frame.css says the same to people. */
export const BASELINE = { chrome: '109', chrome_android: '109', firefox: '115', safari: '16.4', safari_ios: '16.4' };

/** The `target` of esbuild. */
export const TARGET = [
  `chrome${BASELINE.chrome}`,
  `firefox${BASELINE.firefox}`,
  `safari${BASELINE.safari}`,
  `ios${BASELINE.safari_ios}`,
];

function encoded(version) {
  const [major, minor = 0] = version.split('.').map(Number);
  return (major << 16) | (minor << 8);
}

/** A plugin for esbuild, which itself cannot lower `light-dark()`. */
export const lowerCss = {
  name: 'lower-css',
  async setup(build) {
    const { transform } = await import('lightningcss');
    const { chrome, firefox, safari, safari_ios: ios } = BASELINE;
    const targets = {
      chrome: encoded(chrome),
      firefox: encoded(firefox),
      safari: encoded(safari),
      ios_saf: encoded(ios),
    };
    build.onLoad({ filter: /\.css$/ }, async ({ path }) => ({
      // esbuild would keep the spaces in the values of custom properties.
      contents: transform({ filename: path, code: await readFile(path), targets, minify: true }).code,
      loader: 'css',
    }));
  },
};
