/**
 * Gives a test one size for `mvn verify`, and one for `.ci/all large`, which sets PARLEY_LARGE.
 * @type {<T>(usual: T, large: T) => T}
 */
export const sizeOf = (usual, large) => (process.env.PARLEY_LARGE ? large : usual);
