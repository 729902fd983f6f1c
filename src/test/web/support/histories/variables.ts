/** Returns the number in an environment variable, or undefined if the variable is not set. */
export function wholeNumberIn(variable: string): number | undefined {
  const value = process.env[variable];
  if (!value) return undefined;
  if (!/^\d{1,15}$/.test(value)) throw new Error(`${variable} must be a whole number of at most 15 digits: ${value}`);
  return Number(value);
}
