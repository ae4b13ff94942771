// Which panels are open, and which one is enlarged.
import { batch, effect, type ReadonlySignal, signal } from '@preact/signals';
import { entries } from './console_log.ts';
import { isText, keep, recallList } from './storage.ts';

function lowerThan(pixels: number): ReadonlySignal<boolean> {
  const query = matchMedia(`(min-width: 1001px) and (min-height: 481px) and (max-height: ${pixels - 1}px)`);
  const matches = signal(query.matches);
  query.addEventListener('change', () => (matches.value = query.matches));
  return matches;
}

const lacksRoomForTimeline = lowerThan(700);
const lacksRoomForBoth = lowerThan(900);

/** Whether there is a migration to draw, and whether the open lab or sandbox is a place for that. */
export const migrationPanel = signal<'absent' | 'unwanted' | 'wanted'>('absent');

function isOpenAtFirst(id: string): boolean {
  if (id === 'migration') return migrationPanel.value !== 'unwanted';
  const showsMigration = (): boolean => migrationPanel.value !== 'absent' && isOpen('migration');
  if (id === 'networks') return !(lacksRoomForTimeline.value && showsMigration());
  return id !== 'timeline' || !(lacksRoomForTimeline.value || (lacksRoomForBoth.value && showsMigration()));
}

/** The user's choices. */
const opened = signal(recallList('opened-panels', isText));
const closed = signal(recallList('closed-panels', isText));

/** While a panel is enlarged, only the task is shown beside it. */
export const enlarged = signal<string | undefined>(undefined);

export function isOpen(id: string): boolean {
  return opened.value.includes(id) || (!closed.value.includes(id) && isOpenAtFirst(id));
}

export function isShown(id: string): boolean {
  return isOpen(id) && (enlarged.value === undefined || enlarged.value === id || id === 'task');
}

function choose(id: string, open: boolean): void {
  const [joined, left] = open ? [opened, closed] : [closed, opened];
  joined.value = [...new Set([...joined.value, id])];
  left.value = left.value.filter((other) => other !== id);
  keep('opened-panels', opened.value);
  keep('closed-panels', closed.value);
}

export function showPanel(id: string): void {
  batch(() => {
    if (!isOpen(id)) choose(id, true);
    if (!isShown(id)) enlarged.value = undefined;
  });
}

export function closePanel(id: string): void {
  batch(() => {
    choose(id, false);
    if (enlarged.value === id) enlarged.value = undefined;
  });
}

/** Moves the focus once the page has been drawn with the change. */
export function focusSoon(elementId: string): void {
  const focus = (): void => document.getElementById(elementId)?.focus();
  if (document.getElementById(elementId)?.checkVisibility() === true) focus();
  else requestAnimationFrame(focus);
}

// The console is the only place that says why a menu's command has failed.
effect(() => {
  const result = entries.value.at(-1)?.result;
  if (result === 'refused' || result === 'invalid') queueMicrotask(() => showPanel('console'));
});
