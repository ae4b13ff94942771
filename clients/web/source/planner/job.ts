// The messages between the planner page and its worker. A worker makes one report.
import type { SentFile } from '../worker/sent_file';

/** An option of `wsfcsim whatif` with its value, which is empty for a flag. */
export type Option = [name: string, value: string];

export interface Job {
  /** planner.wasm and libcsv.wasm, as base64. */
  modules: [planner: string, libcsv: string];
  files: SentFile[];
  options: Option[];
  date: string;
}

export interface ListedCluster {
  name: string;
  /** "120 VMs, 4 hosts" */
  content: string;
}

/** A file or a sheet. sim/estate/estate_sources.c writes it. */
export interface Table {
  name: string;
  /** What a row is, such as "VM"; null if the header was not understood. */
  element: string | null;
  rows: number;
  columns: { header: string; example: string; used: boolean }[];
}

/** The state after a question. sim/browser/planner/planner_exports.c writes it. */
export interface Standing {
  answered: number;
  questions: number;
  /** The question that is being answered, unless the job is finished. */
  next?: string;
  /** Why no question has an answer. */
  error?: string;
  /** An option whose value the files lack. */
  needs?: string;
  /** About the input, such as an option without effect. */
  warnings: string[];
  clusters: ListedCluster[];
  tables: Table[];
  /** HTML, in which the simulator has escaped all text. */
  report?: { article: string; document: string };
}

export type News =
  | { standing: Standing; memoryBytes: number }
  | { trials: { done: number; all: number } }
  /** The job has ended early. `option` is the one whose value is invalid. */
  | { failure: string; option?: string };
