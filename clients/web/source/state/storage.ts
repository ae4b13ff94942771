// What the browser keeps between visits. The tab has a copy in its history entry, which survives a reload:
// storage may be off or full, and Chromium at times gives a reloaded local file an empty one.
import { signal } from '@preact/signals';
import { exam } from './exam.ts';

/** All local files share one storage. The courses have one store in it, and each examination has its own. */
const PREFIX = exam === undefined ? 'wsfcsim:' : `wsfcsim-exam-${exam.name}:`;
/** Up to 0.11.0, all examinations shared this store. */
const SHARED_EXAM_PREFIX = 'wsfcsim-exam:';
/** The time of this key is that of the last "New trainee". A tab with an earlier one has outdated work. */
const NEW_TRAINEE = 'new-trainee';

/** The time tells whether the storage, which other tabs write too, or this tab has the later value. */
interface Kept {
  time: number;
  value: unknown;
}

const earlier: unknown = history.state;
const tab = earlier instanceof Map ? (earlier as Map<string, string>) : new Map<string, string>();
/** The keys whose values storage has refused. */
const unsaved = new Set<string>();
let copyIsDue = false;
let isLeaving = false;

/** Runs a browser function that throws where it is forbidden or over its limit. */
export function succeeds(action: () => void): boolean {
  try {
    action();
    return true;
  } catch {
    return false;
  }
}

/** False while something could not be stored. */
export const storageWorks = signal(succeeds(() => localStorage.setItem(`${PREFIX}probe`, 'null')));

function store(key: string, text: string): void {
  if (succeeds(() => localStorage.setItem(PREFIX + key, text))) unsaved.delete(key);
  else unsaved.add(key);
  storageWorks.value = unsaved.size === 0;
}

function parse(read: () => string | null | undefined): Kept {
  try {
    const { time, value } = JSON.parse(read() ?? '') as Partial<Kept>;
    if (typeof time === 'number') return { time, value };
  } catch {
    // Forbidden, absent and damaged all mean that nothing is kept.
  }
  return { time: 0, value: null };
}

function stored(key: string, prefix = PREFIX): Kept {
  return parse(() => localStorage.getItem(prefix + key));
}

function storedKeys(prefix: string): string[] {
  let keys: string[] = [];
  succeeds(() => (keys = Object.keys(localStorage)));
  return keys.flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));
}

function latest(key: string): Kept {
  const shared = stored(key);
  const own = parse(() => tab.get(key));
  return own.time > shared.time ? own : shared;
}

/** Without storage, only the window's name outlasts a page. Going back leads to the tab's earlier entries. */
function lastNewTrainee(): number {
  const mark = PREFIX + NEW_TRAINEE;
  const inName = window.name.startsWith(mark) ? Number(window.name.slice(mark.length)) : 0;
  return Math.max(stored(NEW_TRAINEE).time, inName || 0);
}

function isOutdated(): boolean {
  return lastNewTrainee() > parse(() => tab.get(NEW_TRAINEE)).time;
}

/**
 * Copies the work in this examination's labs. The originals stay for the page that stored them. If that is all
 * the work there, it was this examination's, and no other one gets it.
 */
function continueSharedExam(name: string, labs: string[]): void {
  const labOf = (key: string): string | undefined => /^\w+:lab:(.*):/.exec(key)?.[1];
  const isOwn = (key: string): boolean => labOf(key) === undefined || labs.includes(labOf(key) ?? '');
  const claim = stored('continued-by', SHARED_EXAM_PREFIX);
  const since = Math.max(lastNewTrainee(), claim.value === name ? 0 : claim.time);
  const keys = storedKeys(SHARED_EXAM_PREFIX).filter(
    (key) => ![NEW_TRAINEE, 'continued-by'].includes(key) && stored(key, SHARED_EXAM_PREFIX).time > since,
  );
  const work = keys.filter((key) => key.startsWith('work:lab:') && stored(key, SHARED_EXAM_PREFIX).value);
  if (!work.some(isOwn)) return;
  for (const key of keys.filter(isOwn)) {
    const kept = stored(key, SHARED_EXAM_PREFIX);
    if (kept.time <= latest(key).time) continue;
    tab.set(key, JSON.stringify(kept));
    store(key, JSON.stringify(kept));
  }
  const time = Math.max(...keys.map((key) => stored(key, SHARED_EXAM_PREFIX).time));
  if (work.every(isOwn) && unsaved.size === 0)
    succeeds(() =>
      localStorage.setItem(`${SHARED_EXAM_PREFIX}continued-by`, JSON.stringify({ time, value: name })),
    );
}

// The history entry may have the last trainee's work, or that of a course which an examination has replaced.
if (isOutdated() || (tab.get('prefix') ?? PREFIX) !== PREFIX) {
  tab.clear();
  tab.set(NEW_TRAINEE, JSON.stringify({ time: lastNewTrainee(), value: null }));
}
tab.set('prefix', PREFIX);

// Storage gets what it missed before the reload, so that closing the tab does not lose it.
for (const [key, text] of tab) if (parse(() => text).time > stored(key).time) store(key, text);

const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
/** Whether a lab or sandbox was open in this tab just now. A browser also restores yesterday's tabs. */
export const isReloaded = tab.has('opened') && navigation?.type === 'reload';

// The page changes its address with each lab. A new trainee begins at the link that somebody has followed.
const noteLink = (): unknown => tab.set('link', location.hash);
if (!isReloaded) noteLink();
addEventListener('hashchange', noteLink);

if (exam !== undefined) continueSharedExam(exam.name, exam.labs);

export function keep(key: string, value: unknown): void {
  if (!isLeaving && isOutdated()) startAfresh(); // the tab has missed the event
  if (isLeaving) return;
  // The computer's clock may have been set back.
  const text = JSON.stringify({ time: Math.max(Date.now(), latest(key).time + 1), value });
  tab.set(key, text);
  store(key, text);
  if (copyIsDue) return;
  copyIsDue = true; // browsers limit how often the entry may be replaced
  queueMicrotask(() => {
    copyIsDue = false;
    succeeds(() => history.replaceState(tab, ''));
  });
}

/** Other versions of the page share the storage, so the caller checks what it gets. */
export function recall(key: string): unknown {
  return latest(key).value;
}

/** When the value was kept, or 0. */
export function keptAt(key: string): number {
  return latest(key).time;
}

export function keptKeys(): string[] {
  return [...new Set([...tab.keys(), ...storedKeys(PREFIX)])];
}

export function recallText(key: string): string | undefined {
  const value = recall(key);
  return typeof value === 'string' ? value : undefined;
}

export function recallList<T>(key: string, isItem: (item: unknown) => item is T): T[] {
  const value = recall(key);
  return Array.isArray(value) ? value.filter(isItem) : [];
}

/** Calls the listener when another tab may have changed the store, also one with another local file. */
export function watchOtherTabs(listener: () => void): void {
  // A page in the history hears nothing until it is shown again.
  for (const type of ['storage', 'pageshow'])
    addEventListener(type, () => (isOutdated() ? startAfresh() : listener()));
}

/** Lets the browser ask before it closes or reloads the page, unless the page itself starts afresh. */
export function askBeforeLeaving(isNeeded: () => boolean): void {
  addEventListener('beforeunload', (event) => {
    if (!isLeaving && isNeeded()) event.preventDefault();
  });
}

/** The page saves its work when it is left, so nothing is kept from here on. */
function startAfresh(): void {
  if (isLeaving) return; // each further change of the storage would begin another reload
  isLeaving = true;
  const address = location.href.replace(/#.*/, '') + (tab.get('link') ?? '');
  tab.clear();
  succeeds(() => history.replaceState(null, '', address));
  location.reload();
}

/** Removes everything in this store, and starts its tabs afresh. Only trainee.ts may decide that. */
export function clearStore(kept: Record<string, unknown>): void {
  const time = Math.max(Date.now(), latest(NEW_TRAINEE).time + 1);
  for (const key of keptKeys()) succeeds(() => localStorage.removeItem(PREFIX + key));
  for (const [key, value] of Object.entries({ ...kept, [NEW_TRAINEE]: null }))
    store(key, JSON.stringify({ time, value }));
  if (unsaved.has(NEW_TRAINEE)) window.name = `${PREFIX}${NEW_TRAINEE}${time}`;
  startAfresh();
}

export function isText(item: unknown): item is string {
  return typeof item === 'string';
}
