// What the trainee does: opens a lab or a sandbox, runs commands, and saves the results.
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { Answer, Clock, Completion, Connection, Contents, Source } from '../connection';
import { errorText } from '../format';
import { addEntry, entries, recallEntries, RunningEntry } from './console_log';
import { attemptsToSubmit, courseFile } from './course_file';
import { download } from './download';
import { linkedName, linkedSource, showLink } from './lab_link';
import { FIRST_CLOCK, FIRST_LINE, isAboutMigration } from './migration_sandbox';
import { announceOpened, watchOtherTabs } from './other_tabs';
import { frame, problem, refresh, selection, watch } from './picture';
import {
  markSolved,
  type OtherWork,
  savedClock,
  savedWork,
  saveSolvingAttempt,
  saveWork,
  setWorkAside,
  solvingAttempt,
  sourceKey,
  sourceOfKey,
  unnoticedWork,
  type Work,
} from './progress';
import { beginSaving, noteSolvingWork, store } from './saving';
import { keep, recallText, watchForNewTrainee } from './storage';

export const contents = signal<Contents>({ version: '', server: false, sources: [] });
/** What was opened in this page. On a server, the cluster may have come from elsewhere. */
export const opened = signal<Source | undefined>(undefined);
export const loading = signal(true);
export const dialog = signal<
  'course' | 'submit' | 'submitAll' | 'restart' | 'solution' | 'help' | 'grading' | 'newTrainee' | undefined
>(undefined);
/** The number of commands that have not ended. */
export const running = signal(0);
/** Work in other versions of what is open, about which the page shows notices. */
export const workInOtherVersions = signal<OtherWork[]>([]);

/** Whether the page says that the open attempt is not the one that solved the lab. */
export const offersSolvingAttempt = signal(false);

export const labs = computed(() =>
  contents.value.sources.filter((source) => source.kind === 'lab' && !source.earlier),
);
export const currentLab = computed(() =>
  opened.value?.earlier ? undefined : labs.value.find((lab) => lab.name === frame.value?.lab?.name),
);
export const nextLab = computed(
  () => currentLab.value && labs.value[labs.value.indexOf(currentLab.value) + 1],
);

let connection: Connection;

async function attempt(action: () => Promise<unknown>): Promise<void> {
  try {
    await action();
  } catch (error) {
    problem.value = errorText(error);
  }
  await refresh();
}

export function workIn(source: Source): Work | undefined {
  return savedWork(source, contents.peek().sources);
}

export function downloadWork(work: Work): void {
  download(`${work.name}-earlier-work.txt`, work.text);
}

function save(): void {
  const source = opened.peek();
  if (source === undefined || loading.peek() || connection.work === undefined) return;
  if (entries.peek().length === 0 && workIn(source) === undefined) return; // it was only looked at
  store(source, contents.peek().sources, connection.work(), frame.peek()?.clock);
}

async function load(source: Source, work: Work | undefined): Promise<void> {
  const firstClock = isAboutMigration(source) ? FIRST_CLOCK : undefined;
  // Otherwise new work would replace the solving attempt of 0.2.0.
  const solving = solvingAttempt(source, contents.value.sources);
  if (solving !== undefined && solving.key === workIn(source)?.key) saveSolvingAttempt(source, solving.text);
  try {
    const message = await connection.load(source, work?.text, work ? savedClock(work) : firstClock);
    if (work !== undefined && message !== '') {
      setWorkAside(work);
      problem.value = `${message} The course keeps the original under "Other work".`;
    }
  } catch (error) {
    if (work === undefined) throw error;
    await connection.load(source, undefined, firstClock);
    setWorkAside(work);
    downloadWork(work);
    problem.value = `Your earlier work could not be continued, and was saved as a file. The course lists it too. ${errorText(error)}`;
    work = undefined;
  }
  batch(() => {
    opened.value = source;
    selection.value = undefined;
    if (work === undefined) entries.value = [];
    else recallEntries(work.key);
    if (!contents.value.server) workInOtherVersions.value = unnoticedWork(source, contents.value.sources);
  });
  if (contents.value.server) return;
  if (work === undefined) saveWork(source, undefined);
  beginSaving(source, connection.work?.() ?? '');
  announceOpened(sourceKey(source));
  showLink(source);
  if (work === undefined && isAboutMigration(source)) await run(FIRST_LINE);
}

let lastOpening = Promise.resolve();

/** `findWork` is called when earlier loads have ended. */
function openWith(source: Source, findWork: () => Work | undefined): Promise<void> {
  save();
  batch(() => {
    dialog.value = undefined;
    problem.value = undefined;
    loading.value = true;
  });
  keep('opened', sourceKey(source));
  // The course can be used while a cluster is built. Two loads at once could save work under the wrong name.
  const opening = lastOpening.then(async () => {
    await attempt(() => load(source, findWork()));
    if (opening !== lastOpening) return;
    offersSolvingAttempt.value = workIn(source) !== undefined && otherSolvingAttempt() !== undefined;
    loading.value = false;
  });
  lastOpening = opening;
  return opening;
}

/** Continues the earlier work in this source, unless `afresh`. */
export function open(source: Source, afresh = false): Promise<void> {
  return openWith(source, () => (afresh || contents.value.server ? undefined : workIn(source)));
}

/** The attempt that solved the open lab, if the open one does not. */
export function otherSolvingAttempt(): Work | undefined {
  const { server, sources } = contents.value;
  const source = opened.value;
  return source && !server && frame.value?.lab?.solved === false
    ? solvingAttempt(source, sources)
    : undefined;
}

export function openSolvingAttempt(): void {
  const source = opened.value;
  const solving = otherSolvingAttempt();
  if (source === undefined || solving === undefined) return;
  const leaveCurrentWork = (): Work => {
    const current = workIn(source);
    if (current !== undefined && current.text !== solving.text) setWorkAside(current);
    return solving;
  };
  void openWith(source, leaveCurrentWork).then(save);
}

/** A frame and the work come from the simulator together, so the work is that of this frame. */
function noteSolved(name: string): void {
  const source = opened.value;
  markSolved(name);
  if (source?.name === name && connection.work !== undefined) noteSolvingWork(source, connection.work());
}

/** Opens the lab of the page's address, or else what was open last, or else the course. */
function openLinked(sources: Source[]): Promise<void> | undefined {
  const name = linkedName();
  const linked = name === undefined ? undefined : linkedSource(name, sources);
  const wanted = linked ?? sourceOfKey(recallText('opened') ?? '', sources);
  const first = wanted ?? sources.find((source) => source.kind === 'scenario');
  const opening = first && open(first);
  if (name !== undefined && linked === undefined)
    problem.value = `The link names "${name}", but this page has no such lab.`;
  else if (wanted === undefined && labs.value.length > 0) dialog.value = 'course';
  return opening;
}

/** Waits for nothing before it opens the first cluster, because opening closes the user's dialog. */
export async function begin(pageContents: Contents, simulator: Connection): Promise<void> {
  connection = simulator;
  contents.value = pageContents;
  watch(simulator, pageContents.server);
  effect(() => {
    const lab = frame.value?.lab;
    if (lab?.solved === true && !loading.value) untracked(() => noteSolved(lab.name));
  });
  if (pageContents.server) {
    await refresh();
    loading.value = false;
    return;
  }
  addEventListener('pagehide', save);
  setInterval(() => {
    if (frame.peek()?.ticking === true) save();
  }, 2000);
  addEventListener('hashchange', () => void openLinked(pageContents.sources));
  watchOtherTabs();
  watchForNewTrainee();
  await openLinked(pageContents.sources);
}

/** Shows a command and its answer in the console. `summary` stands for its output if it succeeds. */
async function show(
  line: string,
  start: (entry: RunningEntry) => Promise<Answer>,
  summary?: string,
): Promise<Answer> {
  const entry = new RunningEntry(line);
  running.value++;
  const answering = start(entry).catch((error: unknown): Answer => ({
    result: 'invalid',
    output: '',
    error: errorText(error),
  }));
  void refresh();
  const answer = await answering;
  for (const file of answer.files ?? []) download(file.name.replace(/.*[\\/]/, ''), file.text);
  await refresh();
  entry.end(answer.result === 'done' ? { ...answer, output: summary ?? answer.output } : answer);
  running.value--;
  save();
  return answer;
}

/** Runs a single command, as the menus and dialogs send it. */
export function runForAnswer(line: string, summary?: string): Promise<Answer> {
  return show(line, () => connection.run(line), summary);
}

export async function runTyped(text: string): Promise<Answer['result']> {
  const start = (entry: RunningEntry): Promise<Answer> =>
    connection.type?.(text, (output) => entry.print(output)) ?? connection.run(text);
  return (await show(text, start)).result;
}

/** If the simulator cannot tell, running the text shows why. */
export async function isIncomplete(text: string): Promise<boolean> {
  return (await connection.isIncomplete?.(text).catch(() => false)) === true;
}

export async function run(line: string, summary?: string): Promise<Answer['result']> {
  return (await runForAnswer(line, summary)).result;
}

export function reveal(word: 'hint' | 'solution'): Promise<unknown> {
  return run(word, `The ${word} is shown under the task.`);
}

export function interrupt(): void {
  void attempt(() => connection.interrupt());
}

export function canSkipWait(): boolean {
  return connection.skipWait !== undefined;
}

export function skipWait(): void {
  void attempt(async () => connection.skipWait?.());
}

export function changeClock(change: Partial<Clock>): void {
  const clock = frame.value?.clock;
  if (clock !== undefined)
    void attempt(() => connection.setClock({ mode: clock.mode, speed: clock.speed, ...change })).then(save);
}

export function step(): void {
  void attempt(() => connection.step()).then(save);
}

export function complete(line: string): Promise<Completion> {
  return connection.complete(line).catch(() => ({ from: line.length, candidates: [] }));
}

export function saveScenario(name = `${opened.value?.name ?? 'cluster'}.scn`): void {
  void attempt(async () => {
    download(name, await connection.scenario());
  });
}

export function submit(trainee: string): void {
  keep('trainee', trainee);
  dialog.value = undefined;
  void attempt(async () => {
    download(`${frame.value?.lab?.name ?? 'lab'}-${trainee}.txt`, await connection.submission(trainee));
    addEntry({
      result: 'done',
      text: 'The submission is in your downloads. Give that file to your trainer.',
    });
  });
}

/** A server keeps the work of only one lab. */
export function labsToSubmit(): number {
  save();
  return contents.value.server ? 0 : attemptsToSubmit(contents.value.sources).length;
}

export function submitCourse(trainee: string): void {
  keep('trainee', trainee);
  dialog.value = undefined;
  save();
  void attempt(async () => {
    const file = await courseFile(
      trainee,
      attemptsToSubmit(contents.value.sources),
      (saved) =>
        connection.submissionOf?.(saved, trainee) ?? Promise.reject(new Error('A server has one lab.')),
    );
    if (file.leftOut.length > 0) problem.value = file.leftOut.join(' ');
    if (file.labs === 0) return;
    download(`course-${trainee}.txt`, file.text);
    addEntry({
      result: 'done',
      text: `A file with ${file.labs === 1 ? 'one lab' : `${file.labs} labs`} is in your downloads. Give it to your trainer.`,
    });
  });
}
