// One file with the submissions for several labs. sim/training/labs/course_submission.c reads it.
import type { Attempt, Source } from '../connection.ts';
import { errorText } from '../format.ts';
import { isExam } from './exam.ts';
import { isSetAside, otherWork, savedWork, solvingAttempt, type Work } from './progress.ts';
import { hasHelp, linesOf } from './work_text.ts';

export function attemptOf({ name, text, solved }: Work): Attempt {
  return { lab: name, work: text, solved: solved === true };
}

/**
 * For each lab with commands or help, the last attempt that solved it, or else the current work. The store of an
 * examination has nothing of other pages, so its work in the versions before a correction is included.
 */
export function attemptsToSubmit(sources: Source[]): Attempt[] {
  const isRenamed = (lab: Source): boolean =>
    lab.earlier === true && sources.some((other) => !other.earlier && other.digest === lab.digest);
  const inOwnLabs = sources
    .filter((source) => source.kind === 'lab' && !isRenamed(source))
    .map((source): Attempt => {
      const solving = solvingAttempt(source, sources);
      const work = (solving ?? savedWork(source, sources))?.text ?? '';
      return { lab: source.name, source, work, solved: solving !== undefined };
    });
  const others = isExam ? otherWork(sources).filter((work) => work.kind === 'lab' && !isSetAside(work)) : [];
  return [...inOwnLabs, ...others.map(attemptOf)].filter(
    ({ work, solved }) => solved || linesOf(work).length > 0 || hasHelp(work),
  );
}

export interface CourseFile {
  /** Empty if there is no lab. */
  text: string;
  labs: number;
  /** The attempts that could not be put into the file, each with a sentence. */
  leftOut: { attempt: Attempt; reason: string }[];
}

export async function courseFile(
  trainee: string,
  attempts: Attempt[],
  submissionOf: (attempt: Attempt) => Promise<string>,
): Promise<CourseFile> {
  const parts: string[] = [];
  const leftOut: CourseFile['leftOut'] = [];
  for (const attempt of attempts) {
    try {
      parts.push(await submissionOf(attempt));
    } catch (error) {
      const reason = `"${attempt.source?.title ?? attempt.lab}" is not in the file: ${errorText(error)}`;
      leftOut.push({ attempt, reason });
    }
  }
  const heading = `wsfcsim course 1\ntrainee: ${trainee}\nlabs: ${parts.length}\n`;
  return { text: parts.length > 0 ? [heading, ...parts].join('\n') : '', labs: parts.length, leftOut };
}
