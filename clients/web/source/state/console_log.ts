// The commands in the console, with their answers.
import { signal } from '@preact/signals';
import type { Answer } from '../connection.ts';
import { keep, recallList } from './storage.ts';

const ENTRIES_SHOWN = 300;
const ENTRIES_STORED = 40;
const CHARACTERS_SHOWN = 200_000;
const CHARACTERS_SHOWN_WHILE_RUNNING = 10_000;
const OUTPUT_DELAY_MS = 100;
const CHARACTERS_STORED = 2000;

export interface Entry {
  /** Absent for a notice of the page. */
  line?: string;
  /** Absent while the command waits. */
  result?: Answer['result'];
  text: string;
  /** The part of the line that is wrong, from 1. */
  column?: number;
}

export const entries = signal<Entry[]>([]);

function shortened(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length)}\n[The rest of the output is not shown.]`;
}

export function addEntry(entry: Entry): Entry {
  entries.value = [...entries.value.slice(1 - ENTRIES_SHOWN), entry];
  return entry;
}

/** Shows what a command prints while it runs, and then its answer. A loop may print without end. */
export class RunningEntry {
  private entry: Entry;
  private output = '';
  private isCut = false;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(line: string) {
    this.entry = addEntry({ line, text: '' });
  }

  print(output: string): void {
    this.isCut ||= this.output.length + output.length > CHARACTERS_SHOWN;
    this.output = (this.output + output).slice(-CHARACTERS_SHOWN);
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      this.replace({ text: this.output.slice(-CHARACTERS_SHOWN_WHILE_RUNNING).trimEnd() });
    }, OUTPUT_DELAY_MS);
  }

  end({ result, output, error, column }: Answer): void {
    this.print(output);
    clearTimeout(this.timer);
    const shown = this.isCut
      ? this.output.replace(/.*/, '[The beginning of the output is not shown.]')
      : this.output.replace(/^\n+/, '');
    this.replace({ result, column, text: [shown.trimEnd(), error].filter(Boolean).join('\n') });
  }

  private replace(change: Omit<Entry, 'line'>): void {
    const [before, after] = [this.entry, { line: this.entry.line, ...change }];
    this.entry = after;
    entries.value = entries.value.map((other) => (other === before ? after : other));
  }
}

function isEntry(item: unknown): item is Entry {
  const entry = item as Partial<Entry> | null;
  return typeof entry?.text === 'string' && ['string', 'undefined'].includes(typeof entry.line);
}

export function storeEntries(key: string): void {
  keep(
    `console:${key}`,
    entries.value.slice(-ENTRIES_STORED).map((entry) => ({
      ...entry,
      result: entry.result ?? 'interrupted',
      text: shortened(entry.text, CHARACTERS_STORED),
    })),
  );
}

export function recallEntries(key: string): void {
  entries.value = recallList(`console:${key}`, isEntry);
}
