// Who owns the stored work, and when it may go.
//
// All work in a store (storage.ts) belongs to one trainee, so the page asks who is there before it opens any.
// Restart and Undo discard the current work in one lab. Nothing else is removed until it is in a file, and the
// user has confirmed that the file has arrived. A page cannot see whether a download did.
import { signal } from '@preact/signals';
import type { Attempt } from '../connection.ts';
import { attemptOf, courseFile } from './course_file.ts';
import { isExam } from './exam.ts';
import { allWork, type Work } from './progress.ts';
import { clearStore, isReloaded, keep, recall, recallText } from './storage.ts';
import { commandsOf, digestOf, hasHelp, helpOf, typedLinesOf } from './work_text.ts';

export function traineeName(): string | undefined {
  return recallText('trainee');
}

/** For the toolbar, which must not read the storage for each frame. */
export const shownName = signal(traineeName());

export function isSameName(one: string, other: string): boolean {
  const fold = (name: string): string => name.trim().replace(/ +/g, ' ').toLowerCase();
  return fold(one) === fold(other);
}

/** For work whose trainee gave no name. The time keeps two such trainees apart. */
export function nameForUnknown(): string {
  return `Unknown ${new Date().toLocaleString('sv').replaceAll(':', '.')}`;
}

export function nameTrainee(name: string): void {
  keep('trainee', name);
  shownName.value = name;
  lacksName.value = false;
}

/** It stays the same while only time passes. */
function identityOf({ kind, name, text }: Work): string {
  return [kind, name, digestOf(text), commandsOf(text), ...helpOf(text)].join('\n');
}

/** The work in all labs and sandboxes of the store, once each. Help is work, and so is a text of another format. */
export function workOfTrainee(): Work[] {
  const isWork = ({ text }: Work): boolean =>
    commandsOf(text) !== '' || hasHelp(text) || !text.startsWith('wsfcsim work ');
  const found = new Map<string, Work>();
  for (const work of allWork().filter(isWork))
    if (!found.has(identityOf(work))) found.set(identityOf(work), work);
  return [...found.values()];
}

/** An examination begins with the name. One that has no work yet may be that of somebody who has left. */
export const lacksName = signal(
  isExam && (traineeName() === undefined || (!isReloaded && workOfTrainee().length === 0)),
);

/** Whether somebody else may have left the stored work. A reload does not avoid the question. */
export function mustAskWhoIsThere(): boolean {
  const mayBeAnother = !isReloaded || recall('may-have-left') === true;
  return mayBeAnother && recall('has-one-user') !== true && workOfTrainee().length > 0;
}

/** The trainee may have left. Returns whether the page must ask who is there. */
export function doubtWhoIsThere(): boolean {
  keep('may-have-left', workOfTrainee().length > 0);
  return mustAskWhoIsThere();
}

export function confirmWhoIsThere(): void {
  keep('may-have-left', false);
  keep('handed-in', null);
}

/** Each tab must know this, until the trainee has said who is there. */
export function noteHandedIn(what: 'a lab' | 'all labs'): void {
  if (recall('has-one-user') !== true) keep('handed-in', what);
}

export function hasHandedIn(what: 'a lab' | 'all labs'): boolean {
  return recall('handed-in') === what;
}

export function stopAskingWhoIsThere(): void {
  keep('has-one-user', true);
}

export interface SavedFile {
  name: string;
  text: string;
}

export interface TraineeFile extends SavedFile {
  holds: Set<string>;
}

export function courseFileName(trainee: string): string {
  return `${isExam ? 'exam' : 'course'}-${trainee}.txt`;
}

/** For work that cannot be a submission. A trainee can paste the commands into the console. */
export function plainText(name: string, work: string): string {
  const lines = typedLinesOf(work);
  return `# The commands in ${name}, which are not graded\n${lines.length > 0 ? lines.join('\n') : work}\n`;
}

/** All work of the store. Grading ignores the text after the last submission. */
export async function traineeFile(
  trainee: string,
  submissionOf: (attempt: Attempt) => Promise<string>,
): Promise<TraineeFile> {
  const work = workOfTrainee();
  const labs = work.filter(({ kind }) => kind === 'lab');
  const other = work.filter(({ kind }) => kind !== 'lab');
  const { text, leftOut } = await courseFile(trainee, labs.map(attemptOf), submissionOf);
  const rest = [...leftOut.map(({ attempt }) => attempt), ...other.map(attemptOf)];
  return {
    name: text === '' ? `practice-${trainee}.txt` : courseFileName(trainee),
    text: [text, ...rest.map((attempt) => plainText(attempt.lab, attempt.work))].filter(Boolean).join('\n'),
    holds: new Set(work.map(identityOf)),
  };
}

/**
 * Empties the store for the trainee `next`, whose name may be empty. `arrived` is the file that the user has
 * confirmed. Returns false, and removes nothing, if it lacks some of the work.
 */
export function beginNewTrainee(next: string, arrived: TraineeFile | undefined): boolean {
  if (!workOfTrainee().every((work) => arrived?.holds.has(identityOf(work)))) return false;
  clearStore(next === '' ? {} : { trainee: next });
  return true;
}
