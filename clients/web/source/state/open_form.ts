// The dialog that a menu entry or a pencil has opened. The simulator supplies its fields and commands.
import { batch, computed, effect, signal } from '@preact/signals';
import type { Answer } from '../connection.ts';
import type { Form } from '../snapshot.ts';
import { withCommandsToCome } from './commands_to_come.ts';
import { addEntry } from './console_log.ts';
import { formRequest, frame, problem, refresh } from './picture.ts';
import { departures, runForAnswer } from './session.ts';

export interface OpenForm {
  name: string;
  /** The fields that the user has changed. The others follow the cluster. */
  given: ReadonlyMap<string, string[]>;
  phase: 'editing' | 'running' | 'finished';
  /** The user has pressed the main button, so problems are shown also for untouched fields. */
  tried: boolean;
  /** Of the last attempt. */
  answers: (Answer & { line: string })[];
}

export const openedForm = signal<OpenForm | undefined>(undefined);
/** The simulator's last description. It stands still while the commands run, and after them. */
export const shownForm = signal<Form | undefined>(undefined);
/** False if the object no longer offers the form, for example because the cluster has stopped. */
export const formIsOffered = computed(() => frame.value?.form?.name === openedForm.value?.name);

/** See sim/training/dashboard/form.h. The text is one that the simulator can repeat exactly. */
function requestOf({ name, given }: OpenForm): string {
  const lines = [...given].flatMap(([key, values]) =>
    (values.length > 0 ? values : ['']).map((value) => `${key}=${value.replace(/[\0\n]/g, '\t')}`),
  );
  return new TextDecoder().decode(new TextEncoder().encode([name, ...lines].join('\n')));
}

function show(next: OpenForm | undefined): void {
  batch(() => {
    openedForm.value = next;
    formRequest.value = next && requestOf(next);
    if (next === undefined) shownForm.value = undefined;
  });
}

effect(() => {
  const form = frame.value?.form;
  if (openedForm.value?.phase === 'editing' && form !== undefined && form.request === formRequest.value)
    shownForm.value = form;
});

export function closeForm(): void {
  show(undefined);
}

departures.subscribe(closeForm);

// An updating run takes long, and is seen on the nodes, which its dialog would cover.
const isUpdating = computed(() => frame.value?.cluster?.updating === true);
effect(() => {
  if (isUpdating.value && openedForm.peek()?.phase === 'running') closeForm();
});

/** `name` is a form of the selected object. */
export async function openForm(name: string): Promise<void> {
  const opening: OpenForm = { name, given: new Map(), phase: 'editing', tried: false, answers: [] };
  closeForm();
  show(opening);
  await refresh();
  if (openedForm.value !== opening || shownForm.value !== undefined) return;
  closeForm();
  problem.value = 'That dialog is not available at the moment.';
}

export function giveValues(key: string, values: string[]): void {
  const form = openedForm.value;
  if (form?.phase !== 'editing') return;
  show({ ...form, given: new Map(form.given).set(key, values) });
  void refresh();
}

/** Runs the commands until one fails. They go on if the dialog is closed meanwhile. */
async function runLines(started: OpenForm, { lines, reports }: Form): Promise<void> {
  let current = started;
  const update = (change: Partial<OpenForm>): void => {
    const isOpen = openedForm.value === current;
    current = { ...current, ...change };
    if (isOpen) show(current);
  };
  update({ phase: 'running', answers: [] });
  const departuresBefore = departures.value;
  for (const [at, line] of lines.entries()) {
    const answer = await withCommandsToCome(
      () => at + 1 < lines.length,
      () => runForAnswer(line, at > 0),
    );
    if (departures.value !== departuresBefore) return; // the rest is not meant for another cluster
    update({ answers: [...current.answers, { ...answer, line }] });
    if (answer.result === 'done') continue;
    if (at + 1 < lines.length)
      addEntry({ result: answer.result, text: `Not run:\n${lines.slice(at + 1).join('\n')}` });
    update({ phase: 'editing' });
    return;
  }
  update({ phase: 'finished' });
  if (!reports && openedForm.value === current) closeForm();
}

/** Returns false if the values have a problem. */
export async function submitForm(): Promise<boolean> {
  if (openedForm.value?.phase !== 'editing') return true;
  const tried = { ...openedForm.value, tried: true };
  show(tried);
  // The commands must be those for the last key that was pressed.
  await refresh();
  const form = frame.value?.form;
  if (openedForm.value !== tried || form === undefined || form.request !== formRequest.value) return true;
  if (form.ready) await runLines(tried, form);
  return form.ready;
}
