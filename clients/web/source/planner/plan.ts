// What the planner has given, and the job that makes the report. A change starts a new job.
import { batch, computed, signal } from '@preact/signals';
import { errorText } from '../format.ts';
import { decodeBase64, embedded, workerAddress } from '../worker/embedded.ts';
import { prepareFiles } from '../worker/sent_file.ts';
import { type Decision, decisions, withDecision } from './decisions.ts';
import type { Job, ListedCluster, ListQuestion, News, Option, Report, Standing, Table } from './job.ts';
import { describeOption } from './wording.ts';

export const SAMPLE_FILES = ['sample-vms.csv', 'sample-hosts.csv'];

export const files = signal<File[]>([]);
export const clusters = signal<ListedCluster[]>([]);
export const chosenClusters = signal<string[]>([]);
export const standing = signal<Standing | undefined>(undefined);
export const trials = signal({ done: 0, all: 0 });
export const failure = signal<{ text: string; option?: string } | undefined>(undefined);
export const activity = signal<'idle' | 'working' | 'stopped'>('idle');

/** They stay while a new job runs, so that no control moves away under the pointer. */
export const tables = signal<Table[]>([]);
/** The last reading of the files has ended with an error. This stays too. */
export const isUnsettled = signal(false);

/** The last job has made a cluster.scn. This stays too. */
export const hasScenario = signal(false);

/** The files that have taken the place of an earlier one of their name. */
export const replacements = new WeakSet<File>();

/** A new value empties the form. */
export const formVersion = signal(0);

/** What the planner has answered about values that the files lack. It ends when they may have come. */
export const answers = signal<Option[]>([]);

/** What to do with the report when the job has finished it. */
export const whenReady = signal<((report: Report) => void) | undefined>(undefined);

export const report = computed(() => standing.value?.report);

export const listQuestions = computed((): ListQuestion[] => {
  const all = standing.value?.listQuestions ?? [];
  return [...new Map(all.map((question) => [question.text, question])).values()];
});

let options: Option[] = [];
let isSample = false;
let address: string | undefined;
let worker: Worker | undefined;

export function embeddedFile(name: string): File {
  return new File([decodeBase64(embedded(name))], name);
}

function end(state: 'idle' | 'stopped'): void {
  worker?.terminate();
  worker = undefined;
  activity.value = state;
}

export function stop(): void {
  whenReady.value = undefined;
  hasScenario.value = false;
  end('stopped');
}

function finish(): void {
  const waiting = whenReady.value;
  whenReady.value = undefined;
  hasScenario.value = report.value?.scenario !== undefined;
  end('idle');
  if (report.value !== undefined && failure.value === undefined) waiting?.(report.value);
}

/** Tables that disagree about one of several clusters leave no cluster a verdict: one of them is out of date. */
function endedByDisagreement(news: Standing): Standing {
  const lines = news.tables.flatMap(({ errors }) => errors);
  if (news.error !== undefined || new Set(lines).size === lines.length) return news;
  return { ...news, error: lines.join('\n'), next: undefined, report: undefined };
}

/** An error that is found after the reading, such as a VM that does not fit, also begins with its table. */
function withLaterErrors(table: Table, error = ''): Table {
  const own = error.split('\n').filter((line) => line.startsWith(`${table.name}:`));
  return { ...table, errors: [...new Set([...table.errors, ...own])] };
}

function blamedOption(error: string): string | undefined {
  return /^(--[a-z-]+): /.exec(error)?.[1];
}

function takeStanding(news: Standing): void {
  if (news.clusters.length > 0) clusters.value = news.clusters;
  standing.value = news;
  trials.value = { done: 0, all: 0 };
  if (news.answered === 0) return;
  // The page asks for what the files lack, and does not call it an error.
  tables.value = news.tables.map((table) => (news.needs ? table : withLaterErrors(table, news.error)));
  isUnsettled.value = news.error !== undefined;
  if (news.error !== undefined) failure.value = { text: news.error, option: blamedOption(news.error) };
  if (news.next === undefined) finish();
}

/** For a job that has ended before it read the files. Their last errors may be about a removed file. */
function forgetErrors(): void {
  tables.value = tables.value.map((table) => ({ ...table, errors: [] }));
  isUnsettled.value = false;
}

function receive(news: News): void {
  if ('trials' in news) {
    trials.value = news.trials;
  } else if ('failure' in news) {
    failure.value = { text: news.failure, option: news.option ?? blamedOption(news.failure) };
    if (standing.value === undefined) forgetErrors();
    finish();
  } else {
    takeStanding(endedByDisagreement(news.standing));
    document.body.dataset.memoryBytes = String(news.memoryBytes); // for the test of its limit
  }
}

/** Today, in the planner's time zone. */
function today(): string {
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

function startWorker(): void {
  const entered = [
    ...chosenClusters.value.map((name): Option => ['--cluster', name]),
    ...answers.value,
    ...options,
  ];
  const job: Omit<Job, 'files'> = {
    modules: [embedded('planner.wasm'), embedded('libcsv.wasm')],
    options: [
      ...decisions.value.map(({ option, subject, meaning }): Option => [option, `${subject}=${meaning}`]),
      ...entered,
    ],
    date: today(),
    entries:
      [...decisions.value.map(({ description }) => description), ...entered.map(describeOption)].join('\n') ||
      'None',
  };
  const started = new Worker((address ??= workerAddress()));
  started.addEventListener('message', (event: MessageEvent<News>) => {
    if (started === worker)
      batch(() => {
        receive(event.data);
      });
  });
  started.addEventListener('error', (event) => {
    if (started === worker)
      receive({ failure: `The simulator could not run in this browser (${event.message || 'no worker'}).` });
  });
  void prepareFiles(files.value).then((sent) => started.postMessage({ ...job, files: sent } satisfies Job));
  worker = started;
  activity.value = 'working';
}

/** The old report goes at once, so that it is never taken for that of the new input. */
export function calculate(): void {
  batch(() => {
    end('idle');
    standing.value = failure.value = undefined;
    trials.value = { done: 0, all: 0 };
    try {
      if (files.value.length > 0) startWorker();
    } catch (error) {
      failure.value = { text: errorText(error) };
    }
  });
}

/** For a change after which the files may list other clusters. */
function readAgain(): void {
  clusters.value = [];
  chosenClusters.value = [];
  calculate();
}

function clearForm(): void {
  options = answers.value = [];
  whenReady.value = undefined;
  formVersion.value++;
}

function setFiles(given: File[]): void {
  const kept = new Set(files.value.filter((file) => given.includes(file)).map(({ name }) => name));
  batch(() => {
    files.value = given;
    tables.value = tables.value.filter(({ file }) => kept.has(file));
    decisions.value = decisions.value.filter((decision) => decision.files.every((name) => kept.has(name)));
    if (kept.size === 0) isUnsettled.value = hasScenario.value = false;
    if (given.length === 0) clearForm();
    readAgain();
  });
}

/** "VMs.csv" becomes "VMs (2).csv" if one of the others has its name. */
function withOwnName(file: File, others: File[]): File {
  let { name } = file;
  for (let number = 2; others.some((other) => other.name === name); number++)
    name = file.name.replace(/(\.[^.]*)?$/, ` (${number})$1`);
  return name === file.name ? file : new File([file], name, { lastModified: file.lastModified });
}

/** A file replaces the sample, and one of its name that was added before and is not newer. */
export function addFiles(added: File[]): void {
  if (added.length === 0) return;
  const all = isSample ? [] : [...files.value];
  for (const file of added) {
    const at = all.findIndex(
      (other) =>
        other.name === file.name && other.lastModified <= file.lastModified && !added.includes(other),
    );
    if (at < 0) {
      all.push(withOwnName(file, all));
    } else {
      all[at] = file;
      replacements.add(file);
    }
  }
  if (isSample) clearForm();
  isSample = false;
  answers.value = [];
  setFiles(all);
}

export function removeFile(removed: File): void {
  setFiles(files.value.filter((file) => file !== removed));
}

export function showSample(): void {
  isSample = true;
  setFiles(SAMPLE_FILES.map(embeddedFile));
}

export function chooseCluster(name: string, chosen: boolean): void {
  const others = chosenClusters.value.filter((other) => other !== name);
  chosenClusters.value = chosen ? [...others, name] : others;
  calculate();
}

function setDecisions(all: Decision[], changed: Decision): void {
  // Only the columns of a list of VMs cannot bring the sizes of hosts.
  const isColumnOfVms = tables.value.some(
    ({ name, element }) => element === 'VM' && changed.subject.startsWith(`${name}:`),
  );
  batch(() => {
    decisions.value = all;
    if (changed.changesTables && !isColumnOfVms) answers.value = [];
    if (changed.changesTables) readAgain();
    else calculate();
  });
}

export function decide(decision: Decision): void {
  setDecisions(withDecision(decision), decision);
}

export function withdraw(decision: Decision): void {
  const others = decisions.value.filter((other) => other !== decision);
  setDecisions(others, decision);
}

/** It replaces an answer that was refused. Without a value, it withdraws the answer. */
export function answer(option: string, value?: string): void {
  const others = answers.value.filter(([other]) => other !== option && other !== failure.value?.option);
  answers.value = value === undefined ? others : [...others, [option, value]];
  calculate();
}

export function hasOption(name: string): boolean {
  return options.some(([option]) => option === name);
}

export function setOptions(given: Option[]): void {
  options = given;
  answers.value = answers.value.filter(([answered]) => !given.some(([option]) => option === answered));
  calculate();
}

/** Uses the report at once, or when the running job has finished it. */
export function withReport(use: (report: Report) => void): void {
  if (activity.value === 'working') whenReady.value = use;
  else if (report.value !== undefined) use(report.value);
}
