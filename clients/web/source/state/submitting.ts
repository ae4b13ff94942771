// The files that a trainee hands in.
import { computed, signal } from '@preact/signals';
import { countText } from '../format.ts';
import { attemptOf, attemptsToSubmit, courseFile } from './course_file.ts';
import { download, fileName } from './download.ts';
import { frame, problem } from './picture.ts';
import type { Work } from './progress.ts';
import {
  afterCommands,
  askWhoIsThere,
  attempt,
  contents,
  departures,
  dialog,
  downloadWork,
  save,
  saveRunningCommands,
  submission,
  submissionOf,
} from './session.ts';
import { courseFileName, nameTrainee, noteHandedIn, type SavedFile } from './trainee.ts';

/** The last file that was sent to the downloads. `content` says what it has. */
export const submitted = signal<(SavedFile & { content: string }) | undefined>(undefined);
/** The work that the dialog `submitOther` is about. */
export const otherToSubmit = signal<Work | undefined>(undefined);

// On a server, another client may change the lab.
const visit = computed(() => `${departures.value} ${frame.value?.lab?.name ?? ''}`);
visit.subscribe(() => (submitted.value = undefined));

type Write = () => Promise<typeof submitted.value>;

async function send(write: Write, isAll: boolean): Promise<void> {
  dialog.value = undefined;
  await saveRunningCommands();
  save();
  const file = await write();
  if (file === undefined) return;
  download(file.name, file.text);
  submitted.value = { ...file, name: fileName(file.name) };
  noteHandedIn(isAll ? 'all labs' : 'a lab');
  if (isAll) askWhoIsThere();
}

function handIn(trainee: string, write: Write, isAll = false): void {
  nameTrainee(trainee);
  void afterCommands(() => attempt(() => send(write, isAll)));
}

export async function submissionFile(trainee: string): Promise<SavedFile> {
  return { name: `${frame.value?.lab?.name ?? 'lab'}-${trainee}.txt`, text: await submission(trainee) };
}

export function submit(trainee: string): void {
  handIn(trainee, async () => ({ ...(await submissionFile(trainee)), content: 'this lab' }));
}

export function labsToSubmit(): number {
  save();
  return attemptsToSubmit(contents.value.sources).length;
}

export function submitCourse(trainee: string): void {
  const write: Write = async () => {
    const attempts = attemptsToSubmit(contents.value.sources);
    const { text, labs, leftOut } = await courseFile(trainee, attempts, (one) => submissionOf(one, trainee));
    if (leftOut.length > 0) problem.value = leftOut.map(({ reason }) => reason).join(' ');
    return labs > 0 ? { name: courseFileName(trainee), text, content: countText(labs, 'lab') } : undefined;
  };
  handIn(trainee, write, true);
}

/** Work in a lab becomes a submission, which needs the trainee's name. */
export function offerOtherWork(work: Work): void {
  otherToSubmit.value = work;
  if (work.kind === 'lab') dialog.value = 'submitOther';
  else downloadWork(work);
}

export function submitOther(work: Work, trainee: string): void {
  handIn(trainee, async () => {
    try {
      const text = await submissionOf(attemptOf(work), trainee);
      return { name: `${work.name}-earlier-${trainee}.txt`, text, content: 'that work' };
    } catch (error) {
      downloadWork(work); // its commands are still worth having
      throw error;
    }
  });
}
