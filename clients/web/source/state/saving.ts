// Saves the work of this tab. A lab or sandbox belongs to the tab that opened it last, and the others stop.
// The last attempt that solved a lab is kept beside the current work, so that a restart cannot lose it.
import type { Clock, Source } from '../connection.ts';
import { storeEntries } from './console_log.ts';
import {
  saveClock,
  savedAt,
  savedWork,
  saveSolvingAttempt,
  saveWork,
  setWorkAside,
  solvingKey,
  sourceKey,
} from './progress.ts';
import { keep, recall } from './storage.ts';
import { commandsOf } from './work_text.ts';

const thisTab = Math.random();

/** The work that this tab last loaded or saved, and the time of the stored work that it knows. */
let known = { work: '', at: 0 };
let solving: { work: string; isStored: boolean } | undefined;

/** Call this before the stored work is read. Returns the time of that work. */
export function takeOver(source: Source): number {
  keep(`tab:${sourceKey(source)}`, thisTab);
  return savedAt(source);
}

export function isInOtherTab(source: Source): boolean {
  return (recall(`tab:${sourceKey(source)}`) ?? thisTab) !== thisTab;
}

export function beginSaving(work: string, at: number): void {
  known = { work, at };
  solving = undefined;
}

function storeSolvingAttempt(source: Source): void {
  if (solving === undefined || solving.isStored) return;
  solving.isStored = true;
  saveSolvingAttempt(source, solving.work);
  storeEntries(solvingKey(source));
}

/** Call this with the work of each frame that shows the lab solved. After the first, `store` writes it. */
export function noteSolvingWork(source: Source, work: string): void {
  if (solving?.work === work || isInOtherTab(source)) return;
  const isFirst = solving === undefined;
  solving = { work, isStored: false };
  if (isFirst) storeSolvingAttempt(source);
}

/** Tabs hear of each other with a delay, and those of earlier releases do not stop. */
function keepUnknownWork(source: Source, sources: Source[]): void {
  const stored = savedAt(source) === known.at ? undefined : savedWork(source, sources);
  if (stored !== undefined && commandsOf(stored.text) !== commandsOf(known.work)) setWorkAside(stored);
}

/** Discards the current work, as a restart does. */
export function discard(source: Source, sources: Source[]): void {
  keepUnknownWork(source, sources);
  saveWork(source, undefined);
  known.at = savedAt(source);
}

export function store(source: Source, sources: Source[], work: string, clock: Clock | undefined): void {
  if (isInOtherTab(source)) {
    if (commandsOf(work) !== commandsOf(known.work)) setWorkAside({ ...source, text: work });
    known.work = work;
    return;
  }
  if (work === known.work && savedWork(source, sources) === undefined) return; // it was only looked at
  storeSolvingAttempt(source);
  keepUnknownWork(source, sources);
  saveWork(source, work);
  saveClock(source, clock);
  storeEntries(sourceKey(source));
  known = { work, at: savedAt(source) };
}
