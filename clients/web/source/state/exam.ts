// Whether `wsfcsim lab page --exam` wrote this page. The storage needs to know before the page starts.
import type { Contents } from '../connection';

function readExam(): { name: string; labs: string[] } | undefined {
  try {
    const { exam, sources } = JSON.parse(document.getElementById('contents')?.textContent ?? '') as Contents;
    const labs = sources.flatMap(({ kind, name }) => (kind === 'lab' ? name : []));
    return exam === undefined ? undefined : { name: exam, labs };
  } catch {
    return undefined; // the planner has no contents, and main.tsx reports damaged ones
  }
}

export const exam = readExam();
export const isExam = exam !== undefined;
