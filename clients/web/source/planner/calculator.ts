// One instance of planner.wasm. Its functions are in sim/browser/planner/planner_exports.c.
import { decodeBase64 } from '../worker/embedded.ts';
import { Refusal, WasmModule } from '../worker/module.ts';
import { readPart, type SentFile } from '../worker/sent_file.ts';
import type { Job, News, Standing } from './job.ts';

type Callable = (...values: number[]) => unknown;

const PROGRESS_PAUSE_MS = 100;

const compile = (text: string) => new WebAssembly.Module(decodeBase64(text));

function unreadable({ file, isLarge }: SentFile): never {
  const limit = isLarge ? '. In Safari, a file of this size needs the page on a web server' : '';
  throw new Refusal(`${file.name}: the file has changed, was moved or is a folder: add it again${limit}`);
}

export class Calculator extends WasmModule {
  private readonly job: Job;
  private readonly tell: (news: News) => void;

  constructor(job: Job, tell: (news: News) => void) {
    const [planner, libcsv] = [compile(job.modules[0]), compile(job.modules[1])];
    // Each module needs the other, so planner.wasm gets functions that look up libcsv's when they are called.
    const env: WebAssembly.ModuleImports = {};
    for (const { name } of WebAssembly.Module.exports(libcsv))
      env[name] = (...values: number[]) => (csv[name] as Callable)(...values);
    let toldAt = 0;
    super(planner, {
      env,
      page: {
        read: (file: number, offset: number, address: number, size: number) => {
          const sent = job.files[file] as SentFile;
          const part = readPart(sent, offset, size >>> 0) ?? unreadable(sent);
          new Uint8Array(this.memory.buffer).set(part, address >>> 0);
          return part.length;
        },
        progress: (done: number, all: number) => {
          if (performance.now() - toldAt < PROGRESS_PAUSE_MS) return;
          toldAt = performance.now();
          tell({ trials: { done, all } });
        },
      },
    });
    // libcsv needs fputc only to write files, which the page never does.
    const csv = new WebAssembly.Instance(libcsv, { env: { ...this.exports, fputc: () => -1 } }).exports;
    this.job = job;
    this.tell = tell;
  }

  /** Returns false if a value is invalid. */
  private setOptions(): boolean {
    for (const [option, value] of this.job.options)
      try {
        this.call('setOption', option, value);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        this.tell({ failure: error.message, option });
        return false;
      }
    return true;
  }

  run(): void {
    for (const { file } of this.job.files) this.call('addFile', file.name, file.size);
    if (!this.setOptions()) return;
    this.call('begin');
    for (;;) {
      const standing = JSON.parse(this.ask('standing', this.job.date, this.job.entries)) as Standing;
      this.tell({ standing, memoryBytes: this.memory.buffer.byteLength });
      if (standing.next === undefined) return;
      this.call('answerNext');
    }
  }
}
