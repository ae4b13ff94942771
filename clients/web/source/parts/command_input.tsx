// The console's input line, with history and completion as in PowerShell.
import { useSignal } from '@preact/signals';
import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useRef } from 'preact/hooks';
import { onlyWatches } from '../state/picture.ts';
import { complete, contents } from '../state/session.ts';
import { draft, enter, history, stop, unfinished } from '../state/typed_lines.ts';

const CANDIDATES_SHOWN = 12;
const ROWS_MAX = 6;

/** Each further Tab puts the next candidate between `before` and `after`. */
interface Cycle {
  before: string;
  after: string;
  candidates: string[];
  at: number;
}

function Candidates({ cycle: { candidates, at } }: { cycle: Cycle }): JSX.Element {
  const first = at - (at % CANDIDATES_SHOWN);
  const more = candidates.length - first - CANDIDATES_SHOWN;
  return (
    <p class="candidates">
      {candidates.slice(first, first + CANDIDATES_SHOWN).map((candidate, index) => (
        <span key={candidate}>{first + index === at ? <mark>{candidate}</mark> : candidate}</span>
      ))}
      {more > 0 && <span>and {more} more</span>}
    </p>
  );
}

export function CommandInput(): JSX.Element {
  const cycle = useSignal<Cycle | undefined>(undefined);
  const browsing = useRef<{ at: number; typed: string } | undefined>(undefined);

  const type = (text: string): void => {
    draft.value = text;
    cycle.value = undefined;
    browsing.current = undefined;
  };
  const browse = (distance: number): void => {
    const { at, typed } = browsing.current ?? { at: history.length, typed: draft.value };
    const to = Math.max(0, Math.min(history.length, at + distance));
    type(history[to] ?? typed);
    browsing.current = { at: to, typed };
  };
  const completeIn = async (input: HTMLTextAreaElement): Promise<void> => {
    const line = input.value;
    let next = cycle.value && { ...cycle.value, at: (cycle.value.at + 1) % cycle.value.candidates.length };
    if (next === undefined) {
      const caret = input.selectionStart;
      const earlier = unfinished.value.map((each) => `${each}\n`).join('');
      const { candidates, ...found } = await complete(earlier + line.slice(0, caret));
      const from = found.from - earlier.length;
      if (candidates.length === 0 || from < 0 || input.value !== line) return;
      next = { before: line.slice(0, from), after: line.slice(caret), candidates, at: 0 };
    }
    const head = next.before + (next.candidates[next.at] ?? '');
    input.value = draft.value = head + next.after;
    input.setSelectionRange(head.length, head.length);
    cycle.value = next.candidates.length > 1 ? next : undefined;
  };
  const onKeyDown = (event: TargetedKeyboardEvent<HTMLTextAreaElement>): void => {
    const input = event.currentTarget;
    if (event.isComposing) return;
    // In a text of several lines, the arrows move the caret until it is in the first or the last one.
    const beyond =
      event.key === 'ArrowUp'
        ? input.value.slice(0, input.selectionStart)
        : input.value.slice(input.selectionEnd);
    if (event.key === 'Enter' && !event.shiftKey) {
      enter(input.value);
      type('');
    } else if (['ArrowUp', 'ArrowDown'].includes(event.key) && !beyond.includes('\n'))
      browse(event.key === 'ArrowUp' ? -1 : 1);
    else if (event.key === 'Escape') type('');
    // In an empty line Tab moves the focus, so that the keyboard can leave the console.
    else if (event.key === 'Tab' && !event.shiftKey && input.value !== '') void completeIn(input);
    else if (event.key === 'c' && event.ctrlKey && input.selectionStart === input.selectionEnd) stop();
    else return;
    event.preventDefault();
  };
  const continues = unfinished.value.length > 0;
  const invitation = contents.value.server ? 'Type a cmdlet, or help.' : 'Type PowerShell, or help.';
  return (
    <>
      {cycle.value !== undefined && <Candidates cycle={cycle.value} />}
      <div class="command-line">
        <span aria-hidden="true">{continues ? '>>' : '>'}</span>
        <textarea
          id="command"
          aria-label="Command"
          placeholder={continues ? 'The statement goes on. Ctrl+C drops it.' : `${invitation} Tab completes.`}
          rows={Math.min(ROWS_MAX, draft.value.split('\n').length)}
          disabled={onlyWatches.value}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          value={draft.value}
          onInput={(event) => type(event.currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      </div>
    </>
  );
}
