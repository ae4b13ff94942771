// What the planner has said about tables, columns and rows: with a button, or in a list of "What was read".
import { signal } from '@preact/signals';
import type { ListAnswer, ListQuestion, Table } from './job.ts';

export interface Decision {
  option: ListAnswer['option'];
  /** The table, column or row, spelled alike for buttons and lists. */
  subject: string;
  meaning: string;
  description: string;
  /** The decision ends when one of these files is removed or replaced. */
  files: string[];
  /** With or without it, the files may list other clusters, or state the memory of the hosts. */
  changesTables: boolean;
}

export const decisions = signal<Decision[]>([]);

/** These meanings add to what a table or a column is. Any other replaces what was said about it before. */
const ADDITIONS = ['add', 'visible', 'bytes', 'KB', 'MB', 'GB'];

/** A column goes by its number, because its header may be empty or repeated. */
function subjectOf(table: Table, column?: number): string {
  return column === undefined ? table.name : `${table.name}:#${column + 1}`;
}

/** What the planner has said that a table, or one of its columns, is. */
export function decisionAbout(table: Table, column?: number): Decision | undefined {
  return decisions.value.find(
    ({ subject, meaning }) => subject === subjectOf(table, column) && !ADDITIONS.includes(meaning),
  );
}

export function decisionOfList(
  table: Table,
  column: number | undefined,
  meaning: string,
  label: string,
): Decision {
  const name = column === undefined ? table.name : `${table.name}, ${table.columns[column]?.header ?? ''}`;
  return {
    option: column === undefined ? '--table' : '--column',
    subject: subjectOf(table, column),
    meaning,
    description: `${name}: ${label}`,
    files: [table.file],
    changesTables: true,
  };
}

/** A header without its table would also apply to a file that is added later. */
function subjectOfButton({ option, value }: ListAnswer, table: Table | undefined): string {
  const named = value.slice(0, value.lastIndexOf('='));
  if (option !== '--column' || table === undefined) return named;
  const column = table.columns.findIndex(({ header }, at) =>
    [header, `#${at + 1}`].some((name) => named === name || named === `${table.name}:${name}`),
  );
  return column < 0 ? named : subjectOf(table, column);
}

/** "Count both" is about two files, so an answer ends with any file that its question offers. */
export function decisionOfButton(question: ListQuestion, answer: ListAnswer, tables: Table[]): Decision {
  const { option, value, description } = answer;
  const table = tables.find(({ name }) => name === question.table);
  return {
    option,
    subject: subjectOfButton(answer, table),
    meaning: value.slice(value.lastIndexOf('=') + 1),
    description,
    files: question.answers.map(({ file }) => file),
    changesTables: option !== '--row' && ['kind', 'overlap', 'error'].includes(question.topic),
  };
}

export function withDecision(added: Decision): Decision[] {
  const isReplaced = ({ option, subject }: Decision) =>
    option === added.option && subject === added.subject && !ADDITIONS.includes(added.meaning);
  return [...decisions.value.filter((other) => !isReplaced(other)), added];
}
