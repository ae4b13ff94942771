// Which labs are solved, and the work in each lab and sandbox.
import { signal } from '@preact/signals';
import type { Clock, Source } from '../connection.ts';
import { isText, keep, keptAt, keptKeys, recall, recallList, recallText } from './storage.ts';
import { digestOf } from './work_text.ts';

/** The names of solved labs of the built-in course. They stay solved when a release changes them. */
const ticks = signal(new Set(recallList('solved', isText)));
/** The keys of the labs that were solved since the page was loaded. */
const newlySolved = signal(new Set<string>());

export function tick(name: string): void {
  if (ticks.peek().has(name)) return;
  // Another tab may have solved a lab meanwhile.
  const names = [...recallList('solved', isText), name];
  ticks.value = new Set(names);
  keep('solved', names);
}

/** A lab that was renamed has the tick of its earlier version. */
function hasTick(lab: Source, sources: Source[]): boolean {
  const isSameLab = (other: Source): boolean =>
    other === lab || (other.earlier === true && other.digest === lab.digest);
  return sources.some((other) => isSameLab(other) && ticks.value.has(other.name));
}

/** Two courses can each have a lab1, so a trainer's lab needs an attempt that solved this version. */
export function isSolved(lab: Source, sources: Source[]): boolean {
  return (
    (lab.builtIn === true && hasTick(lab, sources)) ||
    newlySolved.value.has(sourceKey(lab)) ||
    (lab.kind === 'lab' && solvingAttempt(lab, sources) !== undefined)
  );
}

// --- keys ---
// Work, clock and console are kept under KIND:NAME:VERSION. Release 0.2.0 used a hash of the whole text as
// the version, so a search goes by the digest inside the work, and not by the key.

const WORK = 'work:';
const SOLVING = 'solving:';
const SET_ASIDE = 'aside-';

/** All local files share one storage, and two of them can have different labs of the same name. */
export function sourceKey(source: Source): string {
  return `${source.kind}:${source.name}:${source.digest}`;
}

interface Place {
  key: string;
  kind: string;
  name: string;
}

function placeOf(key: string): Place {
  const [kind = '', ...rest] = key.split(':');
  return { key, kind, name: rest.slice(0, -1).join(':') };
}

function hasName(source: Source, place: Place): boolean {
  return source.kind === place.kind && source.name === place.name;
}

export function sourceOfKey(key: string, sources: Source[]): Source | undefined {
  return (
    sources.find((source) => sourceKey(source) === key) ??
    sources.find((source) => hasName(source, placeOf(key)))
  );
}

// --- finding work ---

export interface Work extends Place {
  text: string;
  /** It is the last attempt that solved its lab. */
  solved?: true;
}

function places(prefix = WORK): Place[] {
  return keptKeys().flatMap((key) => (key.startsWith(prefix) ? placeOf(key.slice(prefix.length)) : []));
}

function workAt(place: Place | undefined): Work | undefined {
  const text = place && recallText(WORK + place.key);
  return place && text !== undefined ? { ...place, text } : undefined;
}

function solvingAt(place: Place | undefined): Work | undefined {
  const text = place && recallText(SOLVING + place.key);
  return place && text !== undefined ? { ...place, text, solved: true } : undefined;
}

/** The key under which the console and the clock of this work are kept. */
export function sideKey(work: Work): string {
  return work.solved ? SOLVING + work.key : work.key;
}

/** Everything in the store, also of other pages. Solving attempts come first. */
export function allWork(): Work[] {
  return [...places(SOLVING).map(solvingAt), ...places().map(workAt)].filter((work) => work !== undefined);
}

export function isSetAside(place: Place): boolean {
  return place.key.startsWith(`${place.kind}:${place.name}:${SET_ASIDE}`);
}

/** Work whose name has left the page belongs to a source with the same digest, which was renamed. */
function belongsTo(place: Place, source: Source, sources: Source[]): boolean {
  if (place.key === sourceKey(source)) return true;
  if (place.kind !== source.kind || isSetAside(place)) return false;
  if (!hasName(source, place) && sources.some((other) => !other.earlier && hasName(other, place)))
    return false;
  const digest = digestOf((workAt(place) ?? solvingAt(place))?.text ?? '');
  return digest !== undefined && (digest === source.digest || digest === source.earlierDigest);
}

/** The newest entry counts, also if it is the empty one of a restart. */
export function savedWork(source: Source, sources: Source[]): Work | undefined {
  const found = places().filter((place) => belongsTo(place, source, sources));
  const named = found.filter((place) => hasName(source, place));
  const newestFirst = (a: Place, b: Place): number => keptAt(WORK + b.key) - keptAt(WORK + a.key);
  return workAt((named.length > 0 ? named : found).sort(newestFirst)[0]);
}

/** Work that no lab or sandbox of the course continues. */
export interface OtherWork extends Work {
  /** The earlier version of the lab, if the page has it. */
  source?: Source;
}

export function otherWork(sources: Source[]): OtherWork[] {
  const isContinued = (work: Work, among: Source[]): boolean =>
    among.some((source) => belongsTo(work, source, sources));
  const current = sources.filter((source) => !source.earlier);
  const inEarlierLabs = sources.flatMap((source) => {
    const work = source.earlier && savedWork(source, sources);
    return work && !isContinued(work, current) ? { ...work, source } : [];
  });
  const withoutLab = allWork().filter((work) => work.solved ?? solvingAt(work) === undefined);
  return [...inEarlierLabs, ...withoutLab.filter((work) => !isContinued(work, sources))];
}

/** Other work with the name of this source, unless the trainee has closed the notice about it. */
export function unnoticedWork(source: Source, sources: Source[]): OtherWork[] {
  return otherWork(sources).filter(
    (work) =>
      hasName(source, work) &&
      work.source !== source &&
      !isSetAside(work) &&
      recall(`noticed:${work.key}`) !== true,
  );
}

export function markNoticed(work: Work): void {
  keep(`noticed:${work.key}`, true);
}

// --- keeping work ---

export function saveWork(source: Source, work: string | undefined): void {
  keep(WORK + sourceKey(source), work ?? null);
}

/** When the work in this source was last saved by any tab, or 0. */
export function savedAt(source: Source): number {
  return keptAt(WORK + sourceKey(source));
}

export function solvingKey(source: Source): string {
  return SOLVING + sourceKey(source);
}

export function saveSolvingAttempt(source: Source, work: string): void {
  keep(solvingKey(source), work);
  if (!newlySolved.peek().has(sourceKey(source)))
    newlySolved.value = new Set(newlySolved.peek()).add(sourceKey(source));
}

/** The last work that solved the lab, also under its earlier name. */
export function solvingAttempt(lab: Source, sources: Source[]): Work | undefined {
  const stored =
    solvingAt(placeOf(sourceKey(lab))) ??
    solvingAt(
      places(SOLVING).find((place) => place.key.endsWith(`:${lab.digest}`) && belongsTo(place, lab, sources)),
    );
  if (stored !== undefined) return stored;
  // Release 0.2.0 kept only the last attempt at a solved lab, and a tick for any lab.
  const last = hasTick(lab, sources) ? savedWork(lab, sources) : undefined;
  return last?.text.startsWith('wsfcsim work 1 ') === true ? last : undefined;
}

/** Keeps work where new work does not replace it. */
export function setWorkAside({ kind, name, text }: Pick<Work, 'kind' | 'name' | 'text'>): void {
  if (places().some((place) => isSetAside(place) && workAt(place)?.text === text)) return;
  const keyAt = (time: number): string => `${WORK}${kind}:${name}:${SET_ASIDE}${time}`;
  let time = Date.now();
  while (keptAt(keyAt(time)) > 0) time++;
  keep(keyAt(time), text);
}

export function savedClock(work: Work): Clock | undefined {
  const { mode, speed } = (recall(`clock:${sideKey(work)}`) ?? {}) as Partial<Clock>;
  // A clock that was left running would change the cluster before the trainee has looked at it.
  return typeof speed === 'number' && speed > 0
    ? { mode: mode === 'auto' ? mode : 'paused', speed }
    : undefined;
}

export function saveClock(source: Source, clock: Clock | undefined): void {
  keep(`clock:${sourceKey(source)}`, clock ?? null);
}
