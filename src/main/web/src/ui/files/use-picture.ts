import { useEffect, useState } from 'preact/hooks';

/** An object URL for a picture, valid while the component is mounted. */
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
