/** A Web Worker that seals boxes, so that the page stays usable while it makes a chat key for many readers. */
import type { BoxToSeal } from './engine/base/environment';
import { sealBox } from './engine/protocol/e2ee/hpke';

async function sealAll(batches: readonly BoxToSeal[][]): Promise<void> {
  for (const batch of batches) postMessage(await Promise.all(batch.map(sealBox)));
}

addEventListener('message', ({ data }: MessageEvent<readonly BoxToSeal[][]>) => {
  sealAll(data).catch(reportError);
});
