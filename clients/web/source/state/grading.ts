// The files that a trainer has dropped, and their grades. Nothing of it is stored or sent.
import { computed, signal } from '@preact/signals';
import { errorText } from '../format.ts';
import { embedded, workerAddress } from '../worker/embedded.ts';
import type { Grades, GradingJob } from '../worker/grader.ts';
import { prepareFiles } from '../worker/sent_file.ts';
import { type ClassFile, type ClassFiles, droppedFiles, withFiles } from './class_files.ts';
import { isExam } from './exam.ts';
import { contents, dialog } from './session.ts';

export const canGrade = computed(() => !isExam && !contents.value.server);
const NO_FILES: ClassFiles = { files: [], replaced: [] };
export const classFiles = signal(NO_FILES);
export const grading = signal<{ done?: number; grades?: Grades; failure?: string }>({});
let worker: Worker | undefined;
let lastAddition = Promise.resolve();

export function clearClass(): void {
  worker?.terminate();
  classFiles.value = NO_FILES;
  grading.value = {};
}

async function prepare(files: ClassFile[]): Promise<GradingJob['files']> {
  const sent = await prepareFiles(files.map(([, file]) => file));
  return sent.map((one, at) => [files[at]?.[0] ?? '', one]);
}

/** Grades all files again, because a new one may be the lab of the others. */
async function gradeWith(added: ClassFile[]): Promise<void> {
  const { files, replaced } = (classFiles.value = await withFiles(classFiles.value, added));
  worker?.terminate();
  grading.value = { done: 0 };
  const started = (worker = new Worker(workerAddress()));
  started.addEventListener('error', () => (grading.value = { failure: 'The simulator did not start.' }));
  started.addEventListener('message', ({ data }: MessageEvent<typeof grading.value>) => {
    grading.value = data;
    if (data.done === undefined) started.terminate();
  });
  started.postMessage({
    module: embedded('engine'),
    labs: contents.value.sources.filter((source) => source.kind === 'lab'),
    files: await prepare(files),
    replaced: await Promise.all(replaced.map(prepare)),
  } satisfies GradingJob);
}

export function addToClass(added: ClassFile[] | Promise<ClassFile[]>): void {
  grading.value = { done: 0 };
  lastAddition = lastAddition
    .then(async () => gradeWith(await added))
    .catch((error: unknown) => {
      grading.value = { failure: `${errorText(error)} Use "Choose a folder" or "Choose files".` };
    });
}

export function acceptDroppedFiles(): void {
  for (const type of ['dragover', 'drop'] as const)
    addEventListener(type, (event) => {
      if (!canGrade.value || event.dataTransfer?.types.includes('Files') !== true) return;
      event.preventDefault();
      if (type === 'dragover') return;
      dialog.value = 'grading';
      addToClass(droppedFiles(event.dataTransfer));
    });
}
