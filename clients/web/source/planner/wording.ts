// The simulator writes for the command line. This turns its options into the words of the page.
import { FIELDS } from './fields.ts';
import type { Option } from './job.ts';

/** The labels of the fields, and what stands for the other options in the page or in its report. */
const LABELS = new Map([
  ...FIELDS.map(({ option, label }) => [option, label] as const),
  ['--todays-memory', 'Memory of today’s hosts'],
  ['--cluster', 'Clusters'],
  ['--column', 'What was read'],
  ['--table', 'What was read'],
  ['--row', 'Not in the files'],
  ['--lose', 'Loss of hosts'],
  ['--size', 'Hosts needed'],
  ['--mobility', 'Live migration'],
  ['--patch', 'Patching'],
  ['--year', 'Downtime in a year'],
]);

/** What a label alone would not put right. They apply in this order. */
const PHRASES: [RegExp, string][] = [
  [/^--(?:size|lose|patch): /gm, ''],
  [/(?:add it with|use|add) --host-memory(?: SIZE)?/g, 'enter the memory'],
  [/ with --all\b|, as in \+0,\+1/g, ''],
  [/\(--storage s2d\)/g, '(choose it under --storage)'],
];

export function inPageWords(message: string): string {
  return PHRASES.reduce((text, [phrase, words]) => text.replace(phrase, words), message).replace(
    /(?<![\w-])(--[a-z-]+)(?![\w-]|\.\w)(?: SIZE| NAME| N\b| s2d)?/g,
    (whole, option: string) => (LABELS.has(option) ? `“${LABELS.get(option) ?? ''}”` : whole),
  );
}

/** The semicolon of a character reference, such as that of an apostrophe, must not end a clause. */
function escapedInPageWords(text: string): string {
  return inPageWords(text.replace(/(&#?\w+;) /g, '$1\0')).replaceAll('\0', ' ');
}

/** The style sheet, and commands with the names of VMs, stay as they are. */
export function reportInPageWords(html: string): string {
  return html.replace(/<style>[^]*?<\/style|<pre>(?!warning: )[^<]*|>([^<]+)/g, (whole, text?: string) =>
    text?.includes('--') ? `>${escapedInPageWords(text)}` : whole,
  );
}

/** A line of the report's list of entries. */
export function describeOption([option, value]: Option): string {
  const field = FIELDS.find((other) => other.option === option);
  const isFlag = field !== undefined && field.example === undefined && field.choices === undefined;
  return `${LABELS.get(option) ?? ''}: ${isFlag ? 'yes' : (field?.choices?.[value] ?? value)}`;
}
