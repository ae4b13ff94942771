// Gives the user's files to a worker. In WebKit, the workers of a local page cannot read a file, so the page
// reads the small ones for them. A large file is read in parts, because it may not fit into memory.

declare class FileReaderSync {
  readAsArrayBuffer(blob: Blob): ArrayBuffer;
}

const BYTES_READ_BY_PAGE = 64 << 20;

export interface SentFile {
  file: File;
  /** Absent if the page has not read the file. */
  bytes?: ArrayBuffer;
  isLarge: boolean;
}

/** For the page. It reads the smallest files, up to a limit for all together. */
export function prepareFiles(files: File[]): Promise<SentFile[]> {
  let total = 0;
  const small = new Set(
    [...files].sort((a, b) => a.size - b.size).filter((file) => (total += file.size) <= BYTES_READ_BY_PAGE),
  );
  return Promise.all(
    files.map(async (file) => ({
      file,
      bytes: small.has(file) ? await file.arrayBuffer().catch(() => undefined) : undefined,
      isLarge: !small.has(file),
    })),
  );
}

/** For the worker. Returns undefined if the file cannot be read. */
export function readPart({ file, bytes }: SentFile, offset: number, size: number): Uint8Array | undefined {
  try {
    return new Uint8Array(
      bytes?.slice(offset, offset + size) ??
        new FileReaderSync().readAsArrayBuffer(file.slice(offset, offset + size)),
    );
  } catch {
    return undefined;
  }
}
