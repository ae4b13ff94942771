// What the planner has said about tables, columns and rows: with a button, or in a list of "What was read".
import { signal } from '@preact/signals';
import type { ListAnswer, ListQuestion, Table } from './job';

export interface Decision {
  option: ListAnswer['option'];
  /** "SUBJECT=MEANING" */
  value: string;
  description: string;
  /** The table, column or row, spelled alike for buttons and lists. */
  subject: string;
  meaning: string;
  /** The decision ends when one of these files is removed or replaced. */
  files: string[];
  /** With or without it, the files may list other clusters, or state the memory of the hosts. */
  changesTables: boolean;
}

export const decisions = signal<Decision[]>([]);

/** These meanings add to what a table or a column is. Any other replaces what was said about it before. */
const ADDITIONS = ['add', 'visible', 'GB', 'MB'];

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

export function decisionOfList(table: Table, column: number | undefined, meaning: string, label: string): Decision {
  const subject = subjectOf(table, column);
  const name = column === undefined ? table.name : `${table.name}, ${table.columns[column]?.header ?? ''}`;
  return {
    option: column === undefined ? '--table' : '--column',
    value: `${subject}=${meaning}`,
    description: `${name}: ${label}`,
    subject,
    meaning,
    files: [table.file],
    changesTables: true,
  };
}

/** "Count both" is about two files, so an answer ends with any file that its question offers. */
export function decisionOfButton(question: ListQuestion, answer: ListAnswer, tables: Table[]): Decision {
  const { option, value, description } = answer;
  const named = value.slice(0, value.lastIndexOf('='));
  const table = tables.find(({ name }) => name === question.table);
  const column = table?.columns.findIndex(({ header }) => named === `${table.name}:${header}`) ?? -1;
  return {
    option,
    value,
    description,
    subject: table !== undefined && column >= 0 ? subjectOf(table, column) : named,
    meaning: value.slice(named.length + 1),
    files: question.answers.map(({ file }) => file),
    changesTables: option !== '--row' && ['kind', 'overlap', 'error'].includes(question.topic),
  };
}

export function withDecision(added: Decision): Decision[] {
  const isReplaced = ({ option, subject }: Decision) =>
    option === added.option && subject === added.subject && !ADDITIONS.includes(added.meaning);
  return [...decisions.value.filter((other) => !isReplaced(other)), added];
}
