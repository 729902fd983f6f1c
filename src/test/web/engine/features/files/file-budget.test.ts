import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { backdate, fileWith, heldBy, loaded, newFile, pattern, talk } from '../../../support/files';
import { closeAll } from '../../../support/people';

after(closeAll);

const KIB = 1024;

for (const [state, daysLeft] of [
  ['have deleted', -1],
  ['are about to delete', 1],
] as const)
  test(`a full device keeps a file that the nodes ${state}, and drops one that it can fetch again`, async () => {
    const { ben, atAda, atBen } = await talk();
    ben.change({ fileBudget: 25 * KIB });
    const receive = async (kib: number): Promise<void> => {
      await atAda.send({ text: `${kib}`, files: [newFile(pattern(kib * KIB))] });
      assert.equal((await loaded(await fileWith(atBen, `${kib}`))).length, kib * KIB);
    };
    const held = async () => (await heldBy(ben)).files.map(({ bytes }) => Math.floor(bytes / KIB));
    await receive(10);
    await backdate(ben, ben.files.days.value! - daysLeft);

    await receive(11);
    await receive(12);
    assert.deepEqual(await held(), [10, 12]);

    await receive(20);
    assert.deepEqual(await held(), [10]);
  });
