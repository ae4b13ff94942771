// The messages between the planner page and its worker. A worker makes one report.
import type { SentFile } from '../worker/sent_file.ts';

/** An option of `wsfcsim whatif` with its value, which is empty for a flag. */
export type Option = [name: string, value: string];

export interface Job {
  /** planner.wasm and libcsv.wasm, as base64. */
  modules: [planner: string, libcsv: string];
  files: SentFile[];
  options: Option[];
  date: string;
  /** The options in the words of the page, for the end of the report. */
  entries: string;
}

export interface ListedCluster {
  name: string;
  /** "120 VMs, 4 hosts" */
  content: string;
}

export interface Column {
  header: string;
  example: string;
  used: boolean;
  /** A word of the option --column; null if the column is not used, or that option has no word for it. */
  meaning: string | null;
}

/** A file or a sheet. sim/planning/import/table_list.c writes it. */
export interface Table {
  name: string;
  /** The name of the file that holds it. */
  file: string;
  /** What a row is; null if the table was not read. */
  element: 'VM' | 'host' | 'group' | null;
  /** Why it was left out. */
  ignored: string | null;
  rows: number;
  /** Each is also a line of Standing.error. A disagreement of two tables stands in both. */
  errors: string[];
  columns: Column[];
}

export interface ListAnswer {
  label: string;
  option: '--table' | '--column' | '--row';
  value: string;
  /** For "Not in the files" and the report. */
  description: string;
  /** The names that only this table has, as a sentence; or ''. */
  detail: string;
  file: string;
  /** The answer leaves out the whole file. */
  removesFile: boolean;
}

/** sim/planning/import/list_questions.h describes the topics. */
export interface ListQuestion {
  topic: 'kind' | 'overlap' | 'total' | 'unit' | 'host' | 'figure' | 'error' | 'remark';
  title: string;
  /** The reason. If the files could not be read, it is also a line of Table.errors. */
  text: string;
  /** A Table.name. */
  table: string;
  answers: ListAnswer[];
}

/** The questions that come in place of the report. */
export const BLOCKING_TOPICS: ListQuestion['topic'][] = ['kind', 'overlap', 'total', 'unit'];

export interface Report {
  /** These two are HTML, in which the simulator has escaped all text. */
  article: string;
  document: string;
  /** The text of cluster.scn, if the report is finished and has such a file. */
  scenario?: string;
}

/** The state after a question. sim/browser/planner/planner_exports.c writes it. */
export interface Standing {
  answered: number;
  questions: number;
  /** The question that is being answered, unless the job is finished. */
  next?: string;
  /** Why there is no report. */
  error?: string;
  /** An option whose value the files lack. */
  needs?: string;
  /** About the input, such as an option without effect. */
  warnings: string[];
  clusters: ListedCluster[];
  tables: Table[];
  /** Several clusters can have the same one. */
  listQuestions: ListQuestion[];
  report?: Report;
}

export type News =
  | { standing: Standing; memoryBytes: number }
  | { trials: { done: number; all: number } }
  /** The job has ended early. `option` is the one whose value is invalid. */
  | { failure: string; option?: string };
