// An instance of engine.wasm that grades a class. Its functions are in tools/page_grader/grader_exports.c.
import type { Source } from '../connection.ts';
import { decodeBase64 } from './embedded.ts';
import { WasmModule } from './module.ts';
import { readPart, type SentFile } from './sent_file.ts';

export interface GradingJob {
  /** The base64 of engine.wasm. */
  module: string;
  labs: Source[];
  /** Each with a path that no other has. */
  files: [string, SentFile][];
  /** All .scn files as they were before one of them was replaced, for each such time. */
  replaced: [string, SentFile][][];
}

/** A submission that was replayed. */
export interface Work {
  trainee: string;
  lab: string;
  /** The title of its examination, or an empty text. */
  exam: string;
  file: string;
  isEarlier: boolean;
  result: string;
  details: string;
  commands: { time: number; text: string }[];
}

export interface Grades {
  html: string;
  byTrainee: string;
  bySubmission: string;
  ownLabs: string[];
  work: Work[];
}

/** A file that has gone since it was chosen is read as empty, and gets the row of a damaged one. */
function partOf(sent: SentFile | undefined, offset: number, size: number): Uint8Array {
  return (sent && readPart(sent, offset, size)) ?? new Uint8Array();
}

function kindOf([path, sent]: [string, SentFile]): 'lab' | 'order' | 'submission' {
  if (/\.scn$/i.test(path)) return 'lab';
  if (sent.file.name !== 'course.txt') return 'submission';
  // A trainee's file may have that name too, also in UTF-16.
  const text = new TextDecoder().decode(partOf(sent, 0, 65536).filter((byte) => byte !== 0));
  return /wsfcsim (course|submission) \d/.test(text) ? 'submission' : 'order';
}

export class Grader extends WasmModule {
  private readonly job: GradingJob;

  constructor(job: GradingJob) {
    const all = [...job.files, ...job.replaced.flat()];
    const read = (file: number, offset: number, address: number, size: number): number => {
      const part = partOf(all[file]?.[1], offset, size >>> 0);
      new Uint8Array(this.memory.buffer).set(part, address >>> 0);
      return part.length;
    };
    // As on the command line, grading can continue after a crash, because a replay has its own world.
    const guard = (...addresses: number[]): boolean => {
      try {
        this.invoke('replay', ...addresses);
        return true;
      } catch {
        return false;
      }
    };
    super(new WebAssembly.Module(decodeBase64(job.module)), { page: { read, guard, milliseconds: () => 0 } });
    this.job = job;
  }

  /** A file that is added hides earlier ones of its path, so each set includes its own files. */
  private readReplacedLabs(): string[] {
    let count = this.job.files.length;
    return this.job.replaced.flatMap((files) => {
      for (const [path, { file }] of files) this.call('addFile', path, file.size);
      const paths = files.flatMap(() => this.ask('readReplacedLab', count++) || []);
      return paths.map((path) => `${path} (an earlier copy)`);
    });
  }

  run(onProgress: (done: number) => void): Grades {
    const { labs, files } = this.job;
    const numbersOf = (kind: ReturnType<typeof kindOf>): number[] =>
      files.flatMap((file, at) => (kindOf(file) === kind ? at : []));
    for (const lab of labs) this.call('addPageLab', Number(lab.earlier ?? 0), lab.name, lab.text);
    for (const [path, { file }] of files) this.call('addFile', path, file.size);
    const ownLabs = numbersOf('lab').flatMap((at) => this.ask('readLab', at) || []);
    for (const at of numbersOf('order')) this.call('readOrder', at);
    ownLabs.push(...this.readReplacedLabs());
    const work = numbersOf('submission').flatMap((at) => {
      onProgress(at);
      return JSON.parse(this.ask('grade', at)) as Work[];
    });
    const [byTrainee, bySubmission] = [this.ask('report', 'csv', 1), this.ask('report', 'csv', 0)];
    return { html: this.ask('report', 'html', 1), byTrainee, bySubmission, ownLabs, work };
  }
}
