/** Many members without a browser. */
import { announce } from './dialogs';
import { random } from './environment';
import { joinedApi } from './private-network';

const AT_ONCE = 8;

/** Each joins by the link, and publishes a name and a key of their own. */
export async function joinAll(url: string, count: number): Promise<void> {
  let joined = 0;
  const work = async (): Promise<void> => {
    while (joined < count) {
      const name = `Rower ${++joined}`;
      await announce(await joinedApi({ url }), random(32), name);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
}
