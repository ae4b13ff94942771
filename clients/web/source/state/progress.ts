// Which labs are solved, and the work in each lab and sandbox.
import { signal } from '@preact/signals';
import type { Clock, Source } from '../connection';
import { isText, keep, keptAt, keptKeys, recall, recallList, recallText } from './storage';

export const solvedLabs = signal(new Set(recallList('solved', isText)));

export function markSolved(name: string): void {
  if (solvedLabs.peek().has(name)) return;
  // Another tab may have solved a lab meanwhile.
  const names = [...recallList('solved', isText), name];
  solvedLabs.value = new Set(names);
  keep('solved', names);
}

/** A lab that was renamed is solved if its earlier version is. */
export function isSolved(lab: Source, sources: Source[]): boolean {
  const isSameLab = (other: Source): boolean =>
    other === lab || (other.earlier === true && other.digest === lab.digest);
  return lab.kind === 'lab' && sources.some((other) => isSameLab(other) && solvedLabs.value.has(other.name));
}

// --- keys ---
// Work, clock and console are kept under KIND:NAME:VERSION. Release 0.2.0 used a hash of the whole text as
// the version, so a search goes by the digest inside the work, and not by the key.

const WORK = 'work:';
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
}

function places(): Place[] {
  return keptKeys().flatMap((key) => (key.startsWith(WORK) ? placeOf(key.slice(WORK.length)) : []));
}

function workAt(place: Place | undefined): Work | undefined {
  const text = place && recallText(WORK + place.key);
  return place && text !== undefined ? { ...place, text } : undefined;
}

function isSetAside(place: Place): boolean {
  return place.key.startsWith(`${place.kind}:${place.name}:${SET_ASIDE}`);
}

/** Work whose name has left the page belongs to a source with the same digest, which was renamed. */
function belongsTo(place: Place, source: Source, sources: Source[]): boolean {
  if (place.key === sourceKey(source)) return true;
  if (place.kind !== source.kind || isSetAside(place)) return false;
  if (!hasName(source, place) && sources.some((other) => !other.earlier && hasName(other, place)))
    return false;
  // sim/browser/page_work.c begins the second line with the digest.
  return /\n(\w+) /.exec(workAt(place)?.text ?? '')?.[1] === source.digest;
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
  const withoutLab = places().flatMap((place) => workAt(place) ?? []);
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
  return `solving:${sourceKey(source)}`;
}

export function saveSolvingAttempt(source: Source, work: string): void {
  keep(solvingKey(source), work);
}

/** The last work that solved the lab, also under its earlier name. */
export function solvingAttempt(lab: Source, sources: Source[]): Work | undefined {
  for (const source of [lab, ...sources.filter((other) => other.earlier && other.digest === lab.digest)]) {
    const text = recallText(solvingKey(source));
    if (text !== undefined) return { key: solvingKey(source), kind: lab.kind, name: lab.name, text };
  }
  // Release 0.2.0 kept only the last attempt at a solved lab.
  const last = isSolved(lab, sources) ? savedWork(lab, sources) : undefined;
  return last?.text.startsWith('wsfcsim work 1 ') === true ? last : undefined;
}

/** Keeps work where new work does not replace it. */
export function setWorkAside(work: Work): void {
  const time = keptAt(WORK + work.key) || keptAt(work.key); // the key of a solving attempt is complete
  keep(`${WORK}${work.kind}:${work.name}:${SET_ASIDE}${time}`, work.text);
}

export function savedClock(work: Work): Clock | undefined {
  const { mode, speed } = (recall(`clock:${work.key}`) ?? {}) as Partial<Clock>;
  // A clock that was left running would change the cluster before the trainee has looked at it.
  return typeof speed === 'number' && speed > 0
    ? { mode: mode === 'auto' ? mode : 'paused', speed }
    : undefined;
}

export function saveClock(source: Source, clock: Clock | undefined): void {
  keep(`clock:${sourceKey(source)}`, clock ?? null);
}
