/** A Web Worker that encrypts a chat key for many recipients (HPKE), so that the main thread stays responsive. */
import type { BoxToSeal } from './engine/base/environment';
import { sealBox } from './engine/protocol/e2ee/hpke';

async function sealAll(batches: readonly BoxToSeal[][]): Promise<void> {
  for (const batch of batches) postMessage(await Promise.all(batch.map(sealBox)));
}

addEventListener('message', ({ data }: MessageEvent<readonly BoxToSeal[][]>) => {
  sealAll(data).catch(reportError);
});
