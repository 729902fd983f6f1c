/**
 * Gives a test a usual size, and one for `.ci/release-tests large`, which sets PARLEY_LARGE.
 * @type {<T>(usual: T, large: T) => T}
 */
export const sizeOf = (usual, large) => (process.env.PARLEY_LARGE ? large : usual);
