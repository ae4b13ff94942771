// The dialog in which a trainer grades a class.
import { useSignal } from '@preact/signals';
import { type ComponentChild, h, type JSX } from 'preact';
import { clockText, countText } from '../format.ts';
import { download } from '../state/download.ts';
import { addToClass, classFiles, clearClass, grading } from '../state/grading.ts';
import { isSameName } from '../state/trainee.ts';
import type { Grades, Work } from '../worker/grader.ts';
import { Dialog } from './dialog.tsx';

function choose(webkitdirectory: boolean): void {
  const input = Object.assign(document.createElement('input'), {
    type: 'file',
    multiple: true,
    webkitdirectory,
  });
  input.addEventListener('change', () =>
    addToClass([...(input.files ?? [])].map((file) => [file.webkitRelativePath || file.name, file])),
  );
  input.click();
}

function Commands({ work }: { work: Work[] }): JSX.Element {
  const names = [...new Set(work.map(({ trainee }) => trainee))];
  const trainees = names
    .filter((name) => names.find((other) => isSameName(other, name)) === name)
    .sort((a, b) => a.localeCompare(b));
  const chosen = useSignal(trainees[0]);
  const shown = work.filter(({ trainee }) => isSameName(trainee, chosen.value ?? ''));
  return (
    <>
      <h2>Commands</h2>
      <select
        aria-label="Trainee"
        onChange={(event) => (chosen.value = trainees[event.currentTarget.selectedIndex])}
      >
        {trainees.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      {shown.map(({ lab, exam, file, isEarlier, result, details, commands }, at) => (
        <div key={at}>
          <h3>{`${lab}${isEarlier ? ' (earlier version)' : ''}: ${result}`}</h3>
          <p class="summary">{exam === '' ? file : `${file}, from the examination ${exam}`}</p>
          <p class="summary">
            {result === 'not solved' ? details.replace(/^(?=.)/gm, 'Not met: ') : details}
          </p>
          <pre>
            {commands.map(({ time, text }) => `${clockText(time)}  ${text}\n`).join('') || 'No commands.'}
          </pre>
        </div>
      ))}
    </>
  );
}

/** Takes the tables and their texts from the report of class_table.c, and nothing that could act. */
function copyOf(node: Node): ComponentChild {
  if (!(node instanceof HTMLElement) || !node.matches('p, h2, table, thead, tbody, tfoot, tr, th, td'))
    return node.textContent;
  const kept = ['class', 'scope', 'title'].map(
    (name) => [name, node.getAttribute(name) ?? undefined] as const,
  );
  return h(node.localName, Object.fromEntries(kept), [...node.childNodes].map(copyOf));
}

function Results({ html, byTrainee, bySubmission, ownLabs, work }: Grades): JSX.Element {
  const report = new DOMParser().parseFromString(html.slice(html.indexOf('</h1>')), 'text/html');
  return (
    <div class="grades">
      <h2>Results</h2>
      <div class="button-row">
        <button onClick={() => download('class.csv', byTrainee)}>Save as CSV</button>
        <button onClick={() => download('submissions.csv', bySubmission)}>Save as CSV by submission</button>
        <button onClick={() => download('class.html', html)}>Save as HTML</button>
      </div>
      {ownLabs.length > 0 && <p>Graded with your labs: {ownLabs.join(', ')}</p>}
      <section aria-label="Class table" tabIndex={0}>
        {[...report.body.children].map(copyOf)}
      </section>
      {work.length > 0 && <Commands work={work} />}
    </div>
  );
}

export function Grading(): JSX.Element {
  const { done, grades, failure } = grading.value;
  const count = classFiles.value.files.length;
  return (
    <Dialog title="Grade a class" wide>
      <p>
        Drop your trainees&apos; files or their folder here. If they worked on your own labs, add those (.scn)
        too. The commands are replayed in this browser, and nothing is uploaded.
      </p>
      <div class="button-row">
        <button onClick={() => choose(false)}>Choose files</button>
        <button onClick={() => choose(true)}>Choose a folder</button>
        {count > 0 && <button onClick={clearClass}>Remove {countText(count, 'file')}</button>}
      </div>
      {done !== undefined && (
        <label>
          <progress value={done} max={count} /> Grading file {done + 1} of {count}
        </label>
      )}
      {failure !== undefined && <p role="alert">Nothing was graded: {failure}</p>}
      {grades !== undefined && <Results {...grades} />}
    </Dialog>
  );
}
