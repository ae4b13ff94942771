// Lines typed into the console. They run one after the other, and a few are for the page itself.
import { signal } from '@preact/signals';
import type { Source } from '../connection.ts';
import { withCommandsToCome } from './commands_to_come.ts';
import { addEntry, entries } from './console_log.ts';
import { focusSoon, showPanel } from './panels.ts';
import { frame } from './picture.ts';
import {
  departures,
  dialog,
  interrupt,
  isIncomplete,
  nextLab,
  open,
  runTyped,
  saveScenario,
} from './session.ts';
import { isText, keep, recallList } from './storage.ts';

const HISTORY_KEPT = 200;
const PAGE_WORDS_HELP = 'The page also takes submit, next, save [NAME] and clear.';

export const history = recallList('history', isText);
/** The text in the console's input. */
export const draft = signal('');
/** Lines that wait for an earlier one to end. */
export const typedAhead = signal<string[]>([]);

/** The lines of a statement that is not complete yet. */
export const unfinished = signal<string[]>([]);

function refuse(line: string, text: string): void {
  addEntry({ line, result: 'invalid', text });
}

function clear(): void {
  entries.value = [];
}

/** The lines that were typed after `next` are meant for the next lab. */
async function openAndGoOn(lab: Source): Promise<void> {
  const ahead = typedAhead.value;
  typedAhead.value = [];
  await open(lab);
  typedAhead.value = [...ahead, ...typedAhead.value];
  if (dialog.value === 'leaveLab') dropTypedAhead();
}

const pageWords = new Map<string, (line: string, argument: string) => unknown>([
  ['clear', clear],
  ['cls', clear],
  ['clear-host', clear],
  [
    'save',
    (_line, name) => {
      saveScenario(name === '' ? undefined : name);
    },
  ],
  [
    'submit',
    (line) => {
      if (frame.value?.lab === undefined) refuse(line, 'No lab is open. Choose one from the course.');
      else dialog.value = 'submit';
    },
  ],
  [
    'next',
    async (line) => {
      if (nextLab.value === undefined) refuse(line, 'There is no next lab. Choose one from the course.');
      else await openAndGoOn(nextLab.value);
    },
  ],
]);

let working = false;
let stops = 0;

/** PowerShell reads ahead in pasted text for these. */
const CONTINUES_STATEMENT = /^\s*(\||else(if)?\b)/i;

function remember(text: string): void {
  if (history.at(-1) !== text) history.push(text);
  keep('history', history.slice(-HISTORY_KEPT));
}

async function runStatement(text: string): Promise<void> {
  const [, word = '', argument = ''] = /^(\S*)[ \t]*(.*)$/.exec(text) ?? [];
  const named = pageWords.get(word.toLowerCase());
  const pageWord = named === clear && argument !== '' ? undefined : named; // as in `Clear-Host ; Get-Date`
  const stopsBefore = stops;
  if (pageWord !== undefined) await pageWord(text, argument);
  else if ((await runTyped(text)) === 'interrupted' && stops === stopsBefore) dropTypedAhead();
  else if (text === 'help') addEntry({ result: 'done', text: PAGE_WORDS_HELP });
}

async function work(): Promise<void> {
  working = true;
  for (let line = typedAhead.value[0]; line !== undefined; line = typedAhead.value[0]) {
    const lines = [...unfinished.value, line];
    const text = lines.join('\n').trim();
    const stopsBefore = stops;
    const goesOn =
      text !== '' &&
      (CONTINUES_STATEMENT.test(typedAhead.value[1] ?? '') || (await isIncomplete(lines.join('\n'))));
    if (stops !== stopsBefore) continue;
    typedAhead.value = typedAhead.value.slice(1);
    unfinished.value = goesOn ? lines : [];
    if (goesOn || text === '') continue;
    remember(text);
    await runStatement(text);
  }
  working = false;
}

function dropTypedAhead(): void {
  if (typedAhead.value.length > 0)
    addEntry({ result: 'interrupted', text: `Not run:\n${typedAhead.value.join('\n')}` });
  typedAhead.value = [];
  unfinished.value = [];
  stops++;
}

// Other lines are meant for the cluster in which they were typed.
departures.subscribe(dropTypedAhead);

export function enter(text: string): void {
  typedAhead.value = typedAhead.value.concat(text.replace(/[\r\n]+$/, '').split(/\r\n?|\n/));
  if (!working) void withCommandsToCome(() => typedAhead.value.length > 0, work);
}

/** Like Ctrl-C in PowerShell. */
export function stop(): void {
  dropTypedAhead();
  interrupt();
}

export function focusConsole(text?: string): void {
  if (text !== undefined) draft.value = text;
  showPanel('console');
  focusSoon('command');
}
