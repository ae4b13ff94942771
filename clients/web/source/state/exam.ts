// Whether `wsfcsim lab page --exam` wrote this page. The storage needs to know before the page starts.
import type { Contents } from '../connection.ts';

function readExam(): { name: string; title: string; labs: string[] } | undefined {
  try {
    const { exam, sources } = JSON.parse(document.getElementById('contents')?.textContent ?? '') as Contents;
    const labs = sources.flatMap(({ kind, name }) => (kind === 'lab' ? name : []));
    const [name = '', ...title] = exam?.split(/\s+/) ?? [];
    return exam === undefined ? undefined : { name, title: title.join(' '), labs };
  } catch {
    return undefined; // the planner has no contents, and main.tsx reports damaged ones
  }
}

export const exam = readExam();
export const isExam = exam !== undefined;

/** With the name, this many characters fit into a field of a submission, also at three bytes each. */
const TITLE_LENGTH = 75;

/** Adds the line by which grading keeps this work apart from that of a course. Earlier releases ignore it. */
export function withExamLine(submission: string): string {
  if (exam === undefined) return submission;
  return `${submission}examination: ${exam.name} ${exam.title.slice(0, TITLE_LENGTH)}\n`;
}
