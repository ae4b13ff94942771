// What the browser keeps between visits. The tab has a copy in its history entry, which survives a reload:
// storage may be off or full, and Chromium at times gives a reloaded local file an empty one.
import { signal } from '@preact/signals';
import { isExam } from './exam';

/** All local files share one storage. An examination must not open with the solutions of the course. */
const PREFIX = isExam ? 'wsfcsim-exam:' : 'wsfcsim:';
const MESSAGE = `${PREFIX}message`;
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

function stored(key: string): Kept {
  return parse(() => localStorage.getItem(PREFIX + key));
}

function latest(key: string): Kept {
  const shared = stored(key);
  const own = parse(() => tab.get(key));
  return own.time > shared.time ? own : shared;
}

function isOutdated(): boolean {
  return stored(NEW_TRAINEE).time > parse(() => tab.get(NEW_TRAINEE)).time;
}

// The history entry may have the last trainee's work, or that of a course which an examination has replaced.
if (isOutdated() || (tab.get('prefix') ?? PREFIX) !== PREFIX) {
  tab.clear();
  tab.set(NEW_TRAINEE, JSON.stringify(stored(NEW_TRAINEE)));
}
tab.set('prefix', PREFIX);

// Storage gets what it missed before the reload, so that closing the tab does not lose it.
for (const [key, text] of tab) if (parse(() => text).time > stored(key).time) store(key, text);

export function keep(key: string, value: unknown): void {
  if (!isLeaving && isOutdated()) startAfresh(); // the tab has missed the message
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
  const keys = new Set(tab.keys());
  succeeds(() => {
    for (const key of Object.keys(localStorage))
      if (key.startsWith(PREFIX)) keys.add(key.slice(PREFIX.length));
  });
  return [...keys];
}

export function recallText(key: string): string | undefined {
  const value = recall(key);
  return typeof value === 'string' ? value : undefined;
}

export function recallList<T>(key: string, isItem: (item: unknown) => item is T): T[] {
  const value = recall(key);
  return Array.isArray(value) ? value.filter(isItem) : [];
}

/** The browser tells other tabs of each change in the storage, also between local files. */
export function tellOtherTabs(value: unknown): void {
  succeeds(() => {
    localStorage.setItem(MESSAGE, JSON.stringify({ time: Date.now(), value }));
    localStorage.removeItem(MESSAGE);
  });
}

export function hearOtherTabs(listener: (value: unknown) => void): void {
  addEventListener('storage', ({ key, newValue }) => {
    if (key === MESSAGE && newValue !== null) listener(parse(() => newValue).value);
  });
}

/** The page saves its work when it is left, so nothing is kept from here on. */
function startAfresh(): void {
  isLeaving = true;
  tab.clear();
  succeeds(() => history.replaceState(null, '', location.href.replace(/#.*/, '')));
  location.reload();
}

/** Removes everything that pages with this prefix have kept, and starts their tabs afresh. */
export function forgetTrainee(): void {
  const time = Math.max(Date.now(), latest(NEW_TRAINEE).time + 1);
  for (const key of keptKeys()) succeeds(() => localStorage.removeItem(PREFIX + key));
  store(NEW_TRAINEE, JSON.stringify({ time, value: null }));
  tellOtherTabs(NEW_TRAINEE);
  startAfresh();
}

export function watchForNewTrainee(): void {
  hearOtherTabs((value) => value === NEW_TRAINEE && startAfresh());
  addEventListener('pageshow', () => isOutdated() && startAfresh()); // a page in the history hears nothing
}

export function isText(item: unknown): item is string {
  return typeof item === 'string';
}
