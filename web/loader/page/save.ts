// Hands a file to the reader.

export function save(file: Blob, name: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  // Wait until the browser has saved the file.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
