import { useLayoutEffect, useMemo } from 'preact/hooks';

/** An object URL for a file. It is freed when the file changes or the component goes away. */
export function useObjectUrl(file: Blob): string {
  const url = useMemo(() => URL.createObjectURL(file), [file]);
  useLayoutEffect(() => () => URL.revokeObjectURL(url), [url]);
  return url;
}
