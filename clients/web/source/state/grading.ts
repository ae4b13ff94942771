// The files that a trainer has dropped, and their grades. Nothing of it is stored or sent.
import { computed, signal } from '@preact/signals';
import { embedded, workerAddress } from '../worker/embedded';
import type { Grades, GradingJob } from '../worker/grader';
import { prepareFiles } from '../worker/sent_file';
import { isExam } from './exam';
import { contents, dialog } from './session';

export const canGrade = computed(() => !isExam && !contents.value.server);
export const classFiles = signal<[path: string, file: File][]>([]);
export const grading = signal<{ done?: number; grades?: Grades; failure?: string }>({});
let worker: Worker | undefined;

export function clearClass(): void {
  worker?.terminate();
  classFiles.value = [];
  grading.value = {};
}

/** Grades all files again, because a new one may be the lab of the others. */
export function addToClass(added: File[]): void {
  const files = new Map(classFiles.value);
  for (const file of added) {
    const path = file.webkitRelativePath || file.name;
    // A lab replaces its earlier copy, but two trainees may choose the same name for their files.
    let free = path;
    for (let number = 2; files.has(free) && !/\.scn$/i.test(path); number++) free = `${path} (${number})`;
    if (!/(^|\/)\./.test(path)) files.set(free, file);
  }
  clearClass();
  classFiles.value = [...files].sort(([a], [b]) => (a < b ? -1 : 1));
  grading.value = { done: 0 };
  const started = (worker = new Worker(workerAddress()));
  worker.addEventListener('error', () => (grading.value = { failure: 'The simulator did not start.' }));
  worker.addEventListener('message', ({ data }: MessageEvent<typeof grading.value>) => {
    grading.value = data;
    if (data.done === undefined) worker?.terminate();
  });
  const labs = contents.value.sources.filter((source) => source.kind === 'lab');
  const [module, chosen] = [embedded('engine'), classFiles.value];
  void prepareFiles(chosen.map(([, file]) => file)).then((sent) => {
    const files = sent.map((one, at): GradingJob['files'][number] => [chosen[at]?.[0] ?? '', one]);
    started.postMessage({ module, labs, files } satisfies GradingJob);
  });
}

export function acceptDroppedFiles(): void {
  for (const type of ['dragover', 'drop'] as const)
    addEventListener(type, (event) => {
      if (!canGrade.value || event.dataTransfer?.types.includes('Files') !== true) return;
      event.preventDefault();
      if (type === 'dragover') return;
      dialog.value = 'grading';
      addToClass([...event.dataTransfer.files]);
    });
}
