// What the planner has given, and the job that makes the report. A change starts a new job.
import { batch, signal } from '@preact/signals';
import { errorText } from '../format';
import { decodeBase64, embedded, workerAddress } from '../worker/embedded';
import { prepareFiles } from '../worker/sent_file';
import { withLabels } from './fields';
import type { Job, ListedCluster, News, Option, Standing, Table } from './job';

export const SAMPLE_FILES = ['sample-vms.csv', 'sample-hosts.csv'];

export const files = signal<File[]>([]);
export const clusters = signal<ListedCluster[]>([]);
export const chosenClusters = signal<string[]>([]);
export const standing = signal<Standing | undefined>(undefined);
export const trials = signal({ done: 0, all: 0 });
export const failure = signal<{ text: string; option?: string } | undefined>(undefined);
export const activity = signal<'idle' | 'working' | 'stopped'>('idle');

/** They stay while a new job runs, so that the form does not jump. */
export const tables = signal<Table[]>([]);
/** What the planner has said that columns mean, by their headers. */
export const meanings = signal(new Map<string, string>());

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
  end('stopped');
}

function receive(news: News): void {
  if ('trials' in news) {
    trials.value = news.trials;
  } else if ('failure' in news) {
    failure.value = { text: withLabels(news.failure), option: news.option };
    end('idle');
  } else {
    if (news.standing.clusters.length > 0) clusters.value = news.standing.clusters;
    if (news.standing.answered > 0) tables.value = news.standing.tables;
    standing.value = news.standing;
    trials.value = { done: 0, all: 0 };
    if (news.standing.error !== undefined) failure.value = { text: withLabels(news.standing.error) };
    if (news.standing.next === undefined) end('idle');
    document.body.dataset.memoryBytes = String(news.memoryBytes); // for the test of its limit
  }
}

/** Today, in the planner's time zone. */
function today(): string {
  const now = new Date();
  return new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

function startWorker(): void {
  const job: Omit<Job, 'files'> = {
    modules: [embedded('planner.wasm'), embedded('libcsv.wasm')],
    options: [
      ...chosenClusters.value.map((name): Option => ['--cluster', name]),
      ...[...meanings.value].map(([header, meaning]): Option => ['--column', `${header}=${meaning}`]),
      ...options,
    ],
    date: today(),
  };
  const started = new Worker((address ??= workerAddress()));
  started.addEventListener('message', (event: MessageEvent<News>) => {
    if (started === worker)
      batch(() => {
        receive(event.data);
      });
  });
  started.addEventListener('error', (event) => {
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

function setFiles(given: File[]): void {
  files.value = given;
  clusters.value = [];
  tables.value = [];

  chosenClusters.value = [];
  calculate();
}

/** A file replaces an earlier one of its name, and the sample. */
export function addFiles(added: File[]): void {
  if (added.length === 0) return;
  const all = [...(isSample ? [] : files.value), ...added];
  isSample = false;
  setFiles([...new Map(all.map((file) => [file.name, file])).values()]);
}

export function removeFile(removed: File): void {
  meanings.value = new Map();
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

export function setMeaning(header: string, meaning: string): void {
  const others = [...meanings.value].filter(([other]) => other !== header);
  meanings.value = new Map(meaning === '' ? others : [...others, [header, meaning]]);
  calculate();
}

export function setOptions(given: Option[]): void {
  options = given;
  calculate();
}
