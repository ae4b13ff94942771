// When a trainee may have left an open tab to the next one: after handing in all labs, and after a long pause.
import { contents, dialog, obstacle } from './session';
import { doubtWhoIsThere } from './trainee';

const LONG_PAUSE_MS = 15 * 60_000;

export function askWhoIsThere(): void {
  if (contents.value.server || obstacle.value === 'whoIsThere' || !doubtWhoIsThere()) return;
  obstacle.value = 'whoIsThere';
  if (dialog.value !== 'grading' && dialog.value !== 'newTrainee') dialog.value = undefined;
}

/** It reads the clock, because a timer stands while the computer sleeps. */
export function watchForAbsence(): void {
  let lastInput = Date.now();
  for (const type of ['keydown', 'pointerdown', 'wheel'])
    addEventListener(type, () => (lastInput = Date.now()), { capture: true, passive: true });
  setInterval(() => {
    if (Date.now() - lastInput < LONG_PAUSE_MS) return;
    lastInput = Date.now();
    askWhoIsThere();
  }, 1000);
}
