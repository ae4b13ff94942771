// The files that a trainer has added for grading.

export type ClassFile = [path: string, file: File];

export interface ClassFiles {
  files: ClassFile[];
  /** All .scn files as they were before one of them was replaced. A trainee may have handed in the later one. */
  replaced: ClassFile[][];
}

const isScenario = (path: string): boolean => /\.scn$/i.test(path);

/** Larger files are no submissions. */
const COMPARED_BYTES_MAX = 64 << 20;

async function isSameFile(one: File, other: File): Promise<boolean> {
  if (one.name !== other.name || one.size !== other.size) return false;
  if (one.size > COMPARED_BYTES_MAX) return one.lastModified === other.lastModified;
  // A file that was changed since it was added cannot be read any more.
  const [a, b] = await Promise.all([one, other].map((file) => file.text().catch(() => file)));
  return a === b;
}

/** A copy in memory, which stays readable when the trainer edits the file and adds it again. */
async function frozen(file: File): Promise<File> {
  if (file.size > COMPARED_BYTES_MAX) return file;
  return file.arrayBuffer().then(
    (bytes) => new File([bytes], file.name),
    () => file,
  );
}

/** Ignores hidden files, and those that were added before. */
export async function withFiles(before: ClassFiles, added: ClassFile[]): Promise<ClassFiles> {
  const files = new Map(before.files);
  const replaced = [...before.replaced];
  for (const [path, file] of added.filter(([path]) => !/(^|\/)\./.test(path))) {
    const rivals = isScenario(path) ? [...files].filter(([other]) => other === path) : before.files;
    if ((await Promise.all(rivals.map(([, other]) => isSameFile(file, other)))).includes(true)) continue;
    if (isScenario(path)) {
      if (files.has(path)) replaced.unshift([...files].filter(([other]) => isScenario(other)));
      files.set(path, await frozen(file));
      continue;
    }
    let free = path; // two trainees may choose the same name for their files
    for (let number = 2; files.has(free); number++) free = `${path} (${number})`;
    files.set(free, file);
  }
  return { files: [...files].sort(([a], [b]) => (a < b ? -1 : 1)), replaced };
}

/** Only Chromium has these. Its older interface for dropped folders fails in a local page. */
type Handle = FileSystemFileHandle | (FileSystemDirectoryHandle & { values(): AsyncIterable<Handle> });
type Item = DataTransferItem & { getAsFileSystemHandle?(): Promise<Handle | null> };

async function filesAt(handle: Handle, path: string): Promise<ClassFile[]> {
  if (handle.kind === 'file') return [[path, await handle.getFile()]];
  const found: ClassFile[] = [];
  for await (const child of handle.values()) found.push(...(await filesAt(child, `${path}/${child.name}`)));
  return found;
}

/** Call it while the event is handled. Afterwards the browser hides its items. */
export async function droppedFiles({ items }: DataTransfer): Promise<ClassFile[]> {
  const found = [...items].map(async (item: Item): Promise<ClassFile[]> => {
    const file = item.getAsFile();
    if (file === null) return [];
    if (item.webkitGetAsEntry()?.isDirectory !== true) return [[file.name, file]];
    const handle = await item.getAsFileSystemHandle?.();
    if (!handle) throw new Error(`this browser cannot read the dropped folder ${file.name}.`);
    return filesAt(handle, file.name);
  });
  return (await Promise.all(found)).flat();
}
