// What the interface has asked of the sample's engine.

const isLoad = call => call.startsWith('load ');
const allCalls = page => page.evaluate(() => window.parley.calls);

/** Without the loads of files, which come whenever a photo is in view. */
export const calls = async page => (await allCalls(page)).filter(call => !isLoad(call));

export const loads = async page => (await allCalls(page)).filter(isLoad);
