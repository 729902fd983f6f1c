import { useEffect, useState } from 'preact/hooks';

/** An address under which the browser shows a picture, as long as the component is there. */
export function usePicture(file: Blob | undefined): string | undefined {
  const [address, setAddress] = useState<string>();
  useEffect(() => {
    if (!file) return;
    const made = URL.createObjectURL(file);
    setAddress(made);
    return () => URL.revokeObjectURL(made);
  }, [file]);
  return address;
}
