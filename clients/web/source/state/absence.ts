// After a long pause, a trainee may have left an open tab to the next one.
import { askWhoIsThere } from './session.ts';

const LONG_PAUSE_MS = 15 * 60_000;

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
