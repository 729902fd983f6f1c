/** A Web Worker that seals boxes, so that the page stays usable while it makes a chat key for many readers. */
import type { BoxToSeal } from './engine/base/environment';
import { sealBox } from './engine/protocol/e2ee/hpke';

addEventListener('message', ({ data }: MessageEvent<readonly BoxToSeal[]>) => {
  Promise.all(data.map(sealBox)).then(boxes => postMessage(boxes), reportError);
});
