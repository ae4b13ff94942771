// What the trainee does: opens a lab or a sandbox, runs commands, and saves the results.
import { batch, computed, effect, signal, untracked } from '@preact/signals';
import type { Answer, Attempt, Clock, Completion, Connection, Contents, Source } from '../connection.ts';
import { errorText } from '../format.ts';
import { commandsAreToCome, withCommandsToCome } from './commands_to_come.ts';
import { entries, recallEntries, RunningEntry } from './console_log.ts';
import { attemptOf } from './course_file.ts';
import { download } from './download.ts';
import { withExamLine } from './exam.ts';
import { linkedName, linkedSource, showLink } from './lab_link.ts';
import { FIRST_CLOCK, FIRST_LINE, isAboutMigration } from './migration_sandbox.ts';
import { frame, onlyWatches, problem, refresh, selection, watch } from './picture.ts';
import {
  type OtherWork,
  savedClock,
  savedWork,
  saveSolvingAttempt,
  setWorkAside,
  sideKey,
  solvingAttempt,
  sourceKey,
  sourceOfKey,
  tick,
  unnoticedWork,
  type Work,
} from './progress.ts';
import { beginSaving, discard, isInOtherTab, noteSolvingWork, store, takeOver } from './saving.ts';
import { askBeforeLeaving, keep, recallText, watchOtherTabs } from './storage.ts';
import { confirmWhoIsThere, doubtWhoIsThere, hasHandedIn, mustAskWhoIsThere, plainText } from './trainee.ts';
import { commandsOf, hasHelp, typedLinesOf } from './work_text.ts';

export const contents = signal<Contents>({ version: '', server: false, sources: [] });
/** What was opened in this page. On a server, the cluster may have come from elsewhere. */
export const opened = signal<Source | undefined>(undefined);
export const loading = signal(true);
export const dialog = signal<
  | 'course'
  | 'submit'
  | 'submitAll'
  | 'submitOther'
  | 'fileText'
  | 'leaveLab'
  | 'stillRunning'
  | 'restart'
  | 'solution'
  | 'help'
  | 'grading'
  | 'newTrainee'
  | undefined
>(undefined);
/** Why nobody can work in this tab. Its dialog is shown whenever no other one is. */
export const obstacle = signal<'whoIsThere' | 'inOtherTab' | undefined>(undefined);
/** Grows when the page leaves a lab or sandbox, and when another tab takes it over. */
export const departures = signal(0);
/** What a server will open once the work in its lab is saved. */
export const wanted = signal<Source | undefined>(undefined);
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

export async function attempt(action: () => Promise<unknown>): Promise<void> {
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
  download(`${work.name}-earlier-work.txt`, plainText(work.name, work.text));
}

function storeWork(): void {
  const source = opened.peek();
  if (source !== undefined && connection.work !== undefined)
    store(source, contents.peek().sources, connection.work(), frame.peek()?.clock);
}

export function save(): void {
  if (!loading.peek()) storeWork();
}

/** The simulator may not have reported the last command yet. If it fails, the work is that of its last report. */
export async function saveRunningCommands(): Promise<void> {
  if (running.value === 0) return;
  await connection.catchUp?.().catch(() => undefined);
  storeWork();
}

/** The attempt whose help counts for the next one. */
function earlierAttempt(source: Source): Attempt | undefined {
  const solving = solvingAttempt(source, contents.value.sources);
  const current = workIn(source);
  // Otherwise new work would replace the solving attempt of 0.2.0.
  if (solving !== undefined && !solving.solved) saveSolvingAttempt(source, solving.text);
  return solving ? attemptOf({ ...solving, solved: true }) : current && attemptOf(current);
}

/** Returns the work that was continued. */
async function loadWork(source: Source, work: Work | undefined): Promise<Work | undefined> {
  const firstClock = isAboutMigration(source) ? FIRST_CLOCK : undefined;
  const earlier = earlierAttempt(source);
  try {
    const message = await connection.load(source, work?.text, work ? savedClock(work) : firstClock, earlier);
    if (work !== undefined && message !== '') {
      setWorkAside(work);
      problem.value = `${message} The course keeps the original under "Other work".`;
    }
    return work;
  } catch (error) {
    if (work === undefined) throw error;
    await connection.load(source, undefined, firstClock, earlier);
    setWorkAside(work);
    downloadWork(work);
    problem.value = `Your earlier work could not be continued, and was saved as a file. The course lists it too. ${errorText(error)}`;
    return undefined;
  }
}

async function load(source: Source, findWork: () => Work | undefined): Promise<void> {
  const { server, sources } = contents.value;
  const storedAt = takeOver(source);
  const work = await loadWork(source, findWork());
  batch(() => {
    opened.value = source;
    selection.value = undefined;
    obstacle.value = undefined;
    if (work === undefined) entries.value = [];
    else recallEntries(sideKey(work));
    if (!server) workInOtherVersions.value = unnoticedWork(source, sources);
  });
  if (server) return;
  const loaded = connection.work?.() ?? '';
  beginSaving(loaded, storedAt);
  if (work === undefined && hasHelp(loaded) && workIn(source) !== undefined) storeWork();
  else if (work === undefined) discard(source, sources);
  showLink(source);
  if (work === undefined && isAboutMigration(source)) await run(FIRST_LINE);
}

let lastOpening = Promise.resolve();

/** `findWork` is called when earlier loads have ended. */
function openWith(source: Source, findWork: () => Work | undefined): Promise<void> {
  departures.value++;
  save();
  batch(() => {
    dialog.value = undefined;
    problem.value = undefined;
    loading.value = true;
  });
  keep('opened', sourceKey(source));
  // The course can be used while a cluster is built. Two loads at once could save work under the wrong name.
  const opening = lastOpening.then(async () => {
    await saveRunningCommands();
    await attempt(() => load(source, findWork));
    if (opening !== lastOpening) return;
    offersSolvingAttempt.value = workIn(source) !== undefined && otherSolvingAttempt() !== undefined;
    loading.value = false;
    followOtherTabs();
  });
  lastOpening = opening;
  return opening;
}

/** Opens the source at its beginning. */
export function replaceCluster(source: Source): Promise<void> {
  return openWith(source, () => undefined);
}

/** A server drops the work in its open lab, so that must be saved first. */
function askToLeave(source: Source): void {
  wanted.value = source;
  dialog.value = 'leaveLab';
}

let postponed: (() => unknown) | undefined;

function wouldLeaveCommandsUndone(): boolean {
  return commandsAreToCome() && frame.value?.lab?.solved === false && canSkipWait();
}

/** Asks first if `action` would leave commands of an unsolved lab undone. They might also be an endless loop. */
export function afterCommands<Result>(action: () => Result): Result | undefined {
  if (!wouldLeaveCommandsUndone()) return action();
  postponed = action;
  dialog.value = 'stillRunning';
  return undefined;
}

/** Answers that question. Closing its dialog ends the finishing. */
export async function goOn(how: 'after finishing' | 'at once'): Promise<void> {
  const isAsked = (): boolean => dialog.value === 'stillRunning';
  while (how === 'after finishing' && isAsked() && commandsAreToCome())
    await attempt(async () => connection.skipWait?.());
  if (isAsked()) postponed?.();
}

export function offerNewTrainee(): void {
  afterCommands(() => (dialog.value = 'newTrainee'));
}

/** What was to be opened when the page asked who is there. */
let afterAdmission: (() => Promise<void> | undefined) | undefined;

/** Returns whether the page asks. */
export function askWhoIsThere(): boolean {
  if (obstacle.value === 'whoIsThere') return true;
  if (contents.value.server || !doubtWhoIsThere()) return false;
  obstacle.value = 'whoIsThere';
  if (dialog.value !== 'grading' && dialog.value !== 'newTrainee') dialog.value = undefined;
  return true;
}

/** Continues the earlier work in this source. */
export async function open(source: Source): Promise<void> {
  if (opened.value !== undefined && source !== opened.value && hasHandedIn('a lab') && askWhoIsThere()) {
    afterAdmission = () => open(source);
    return;
  }
  if (!contents.value.server) return afterCommands(() => openWith(source, () => workIn(source)));
  await refresh();
  if (frame.value?.lab?.hasWork !== true) return replaceCluster(source);
  if (source === currentLab.value) dialog.value = undefined;
  else askToLeave(source);
}

/** Discards the current work, but never the attempt that solved the lab. */
export function restart(source: Source): void {
  if (contents.value.server && frame.value?.lab?.solved === true) askToLeave(source);
  else void replaceCluster(source);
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
  if (currentLab.value?.builtIn) tick(name);
  if (source?.name === name && connection.work !== undefined) noteSolvingWork(source, connection.work());
}

/**
 * A server drops the attempt when any client starts a lab, so the page keeps its submission. The lab counts as
 * solved only once that is done.
 */
async function keepSolvedOnServer(lab: Source): Promise<void> {
  const text = await connection.submission('unnamed');
  if (!text.includes(`\nlab: ${lab.name}\n`) || !text.endsWith('\nresult: solved\n')) return;
  saveSolvingAttempt(lab, text);
  tick(lab.name);
}

function followServer(): void {
  const solved = computed(() => (frame.value?.lab?.solved === true ? currentLab.value : undefined));
  effect(() => {
    const lab = solved.value;
    if (lab !== undefined && obstacle.value === undefined && !onlyWatches.value)
      untracked(() => void attempt(() => keepSolvedOnServer(lab)));
  });
}

/** The sandbox behind the course is open without having been chosen. */
function isUnused(source: Source | undefined): boolean {
  return source === undefined || (source.kind === 'scenario' && workIn(source) === undefined);
}

/** Opens the lab of the page's address, or else what was open last, or else the course. */
function openLinked(sources: Source[]): Promise<void> | undefined {
  if (obstacle.value === 'whoIsThere') {
    afterAdmission = () => openLinked(sources);
    return undefined;
  }
  const name = linkedName();
  const linked = name === undefined ? undefined : linkedSource(name, sources);
  const chosen = linked ?? sourceOfKey(recallText('opened') ?? '', sources);
  const first = chosen ?? sources.find((source) => source.kind === 'scenario');
  const opening = first && open(first);
  if (name !== undefined && linked === undefined)
    problem.value = `The link names "${name}", but this page has no such lab.`;
  else if (linked === undefined && isUnused(chosen) && labs.value.length > 0) dialog.value = 'course';
  return opening;
}

/** Stops this tab if another one has handed in all labs, or has opened its lab or sandbox. */
function followOtherTabs(): void {
  const source = opened.value;
  if (hasHandedIn('all labs')) askWhoIsThere();
  if (source === undefined || loading.value || obstacle.value !== undefined) return;
  if (contents.value.server || !isInOtherTab(source)) return;
  batch(() => {
    obstacle.value = 'inOtherTab';
    departures.value++;
    if (dialog.value === 'submit' || dialog.value === 'restart' || dialog.value === 'solution')
      dialog.value = undefined;
  });
  changeClock({ mode: 'paused' });
  interrupt();
}

/** The person at the computer owns the stored work. */
export function admitTrainee(): Promise<void> | undefined {
  const next = afterAdmission;
  afterAdmission = undefined;
  confirmWhoIsThere();
  obstacle.value = undefined;
  if (contents.value.server) return undefined;
  if (next !== undefined) return next();
  if (opened.value === undefined) return openLinked(contents.value.sources);
  followOtherTabs();
  return undefined;
}

/** Waits for nothing before it opens the first cluster, because opening closes the user's dialog. */
export async function begin(pageContents: Contents, simulator: Connection): Promise<void> {
  connection = simulator;
  contents.value = pageContents;
  watch(simulator, pageContents.server);
  if (pageContents.server) {
    if (mustAskWhoIsThere()) obstacle.value = 'whoIsThere';
    followServer();
    await refresh();
    loading.value = false;
    return;
  }
  effect(() => {
    const lab = frame.value?.lab;
    if (lab?.solved === true && !loading.value) untracked(() => noteSolved(lab.name));
  });
  addEventListener('hashchange', () => void openLinked(pageContents.sources));
  addEventListener('pagehide', save);
  askBeforeLeaving(wouldLeaveCommandsUndone);
  const isTicking = computed(() => frame.value?.ticking === true);
  setInterval(() => isTicking.value && save(), 2000);
  isTicking.subscribe(save);
  watchOtherTabs(followOtherTabs);
  if (!mustAskWhoIsThere()) return admitTrainee();
  obstacle.value = 'whoIsThere';
  loading.value = false;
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

/** Runs a command of a dialog. One undo takes it back with those for which `isNext` is true. */
export function runForAnswer(line: string, isNext: boolean): Promise<Answer> {
  return show(line, () => connection.run(line, isNext));
}

export async function runTyped(text: string): Promise<Answer['result']> {
  const start = (entry: RunningEntry): Promise<Answer> =>
    connection.type?.(text, (output) => entry.print(output)) ?? connection.run(text);
  const work = (): string => connection.work?.() ?? '';
  const before = commandsOf(work());
  // A single cmdlet becomes several commands only for a list or a wildcard. It may not have begun, though.
  const mayHaveMore = (): boolean =>
    /[|;{(,*$\n]/.test(text) ? typedLinesOf(work()).at(-1) !== text : commandsOf(work()) === before;
  return (await withCommandsToCome(mayHaveMore, () => show(text, start))).result;
}

/** If the simulator cannot tell, running the text shows why. */
export async function isIncomplete(text: string): Promise<boolean> {
  return (await connection.isIncomplete?.(text).catch(() => false)) === true;
}

export async function run(line: string, summary?: string): Promise<Answer['result']> {
  return (await show(line, () => connection.run(line), summary)).result;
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

export async function submission(trainee: string): Promise<string> {
  return withExamLine(await connection.submission(trainee));
}

export async function submissionOf(saved: Attempt, trainee: string): Promise<string> {
  return withExamLine(await connection.submissionOf(saved, trainee));
}
