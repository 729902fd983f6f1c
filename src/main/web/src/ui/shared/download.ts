export function download(file: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  // Revoke the object URL after a delay that lets the download start.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
