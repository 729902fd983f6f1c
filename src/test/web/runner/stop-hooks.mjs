/** Async functions that a test file's process runs before it exits, when the runner stops it after a failure. */
export const stopHooks = [];
