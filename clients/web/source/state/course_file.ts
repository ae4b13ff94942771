// One file with the submissions for all labs. sim/labs/course_submission.c reads it.
import type { Attempt, Source } from '../connection';
import { errorText } from '../format';
import { savedWork, solvingAttempt } from './progress';

/** For each lab with commands, the last attempt that solved it, or else the current work. */
export function attemptsToSubmit(sources: Source[]): Attempt[] {
  const isRenamed = (lab: Source): boolean =>
    lab.earlier === true && sources.some((other) => !other.earlier && other.digest === lab.digest);
  return sources
    .filter((source) => source.kind === 'lab' && !isRenamed(source))
    .flatMap((source) => {
      const solving = solvingAttempt(source, sources);
      const work = (solving ?? savedWork(source, sources))?.text ?? '';
      // sim/browser/page_work.c begins the line of each command with one of these signs.
      return /^[>+]/m.test(work) ? { source, work, solved: solving !== undefined } : [];
    });
}

export interface CourseFile {
  text: string;
  labs: number;
  /** A sentence for each lab that could not be put into the file. */
  leftOut: string[];
}

export async function courseFile(
  trainee: string,
  attempts: Attempt[],
  submissionOf: (attempt: Attempt) => Promise<string>,
): Promise<CourseFile> {
  const parts: string[] = [];
  const leftOut: string[] = [];
  for (const attempt of attempts) {
    try {
      parts.push(await submissionOf(attempt));
    } catch (error) {
      leftOut.push(`"${attempt.source.title}" is not in the file: ${errorText(error)}`);
    }
  }
  const heading = `wsfcsim course 1\ntrainee: ${trainee}\nlabs: ${parts.length}\n`;
  return { text: [heading, ...parts].join('\n'), labs: parts.length, leftOut };
}
