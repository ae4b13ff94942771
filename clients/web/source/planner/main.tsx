// The planner page. The simulator writes the report; this page has no rule and no calculation.
import { render } from 'preact';
import '../../../../sim/planner/report.css';
import { ManualLink } from '../parts/manual_link';
import { download } from '../state/download';
import '../style/colours.css';
import { withLabels } from './fields';
import { Form } from './form';
import { About, Clusters, Files, Welcome } from './inputs';
import { activity, addFiles, calculate, failure, files, standing, stop, trials } from './plan';
import './planner.css';
import { Question, Reading } from './reading';

/** The reason for a missing answer is a message of the simulator. */
function withLabelledReasons(html: string): string {
  return html.replace(/<p class="reason">[^<]*/g, withLabels);
}

/** Without a report, what was read is shown in its place. */
function hasEndedEarly(): boolean {
  return standing.value?.error !== undefined;
}

function isFinished(): boolean {
  return activity.value === 'idle' && standing.value?.report !== undefined && failure.value === undefined;
}

function Toolbar() {
  const report = standing.value?.report;
  return (
    <header class="bar">
      <b>wsfcsim planner</b>
      <span class="hint">This page makes no network request. Your files stay on this computer.</span>
      <ManualLink />
      {files.value.length > 0 && (
        <>
          <button
            type="button"
            class="main"
            disabled={report === undefined}
            onClick={() => {
              download('cluster-report.html', withLabelledReasons(report?.document ?? ''));
            }}
          >
            Save the report
          </button>
          <button
            type="button"
            disabled={report === undefined}
            onClick={() => {
              print();
            }}
          >
            Print
          </button>
        </>
      )}
    </header>
  );
}

function Progress() {
  const { answered = 0, questions = 1, next } = standing.value ?? {};
  const { done, all } = trials.value;
  if (activity.value === 'idle') return null;
  if (activity.value === 'stopped')
    return (
      <div class="progress">
        <span role="status">Stopped. The report has only the answers that were finished.</span>
        <button type="button" onClick={calculate}>
          Start again
        </button>
      </div>
    );
  return (
    <div class="progress">
      <span role="status">
        {next === undefined ? 'Starting…' : `Question ${answered + 1} of ${questions}: ${next}`}
      </span>
      <span class="hint">{all > 0 && `${done} of ${all} trials`}</span>
      <progress aria-label="Progress" max={questions} value={answered + (all > 0 ? done / all : 0)} />
      <button type="button" onClick={stop}>
        Stop
      </button>
    </div>
  );
}

function Result() {
  const report = standing.value?.report;
  const problem = failure.value;
  const needs = standing.value?.needs;

  return (
    <>
      {report === undefined && <h1 class="unseen">Cluster planning report</h1>}
      {needs !== undefined && needs !== '--column' && <Question option={needs} />}
      {needs === '--column' && (
        <div class="notice" role="alert">
          <h2>Which columns have the names and the memory?</h2>
          <p id="failure" class="hint">
            {problem?.text}
          </p>
        </div>
      )}
      {problem !== undefined && needs === undefined && (
        <div class="notice failure" role="alert">
          <h2>{report ? 'The report is incomplete' : 'There is no report'}</h2>
          <p id="failure">{problem.text}</p>
        </div>
      )}
      {standing.value?.warnings.map((warning) => (
        <p key={warning} class="notice" role="status">
          {withLabels(warning)}
        </p>
      ))}
      {hasEndedEarly() && <Reading />}
      {report !== undefined && (
        // eslint-disable-next-line no-restricted-syntax -- sim/planner has escaped all text, as in report.html
        <div class="paper" dangerouslySetInnerHTML={{ __html: withLabelledReasons(report.article) }} />
      )}
    </>
  );
}

function Page() {
  const hasFiles = files.value.length > 0;
  return (
    <>
      <Toolbar />
      {/* It stays in the page without files, so that the form keeps its values. */}
      <aside aria-label="Input" hidden={!hasFiles}>
        <Files />
        {!hasEndedEarly() && <Reading />}
        <Clusters />
        <Form />
        <About />
      </aside>
      <main aria-busy={activity.value === 'working'}>
        <Progress />
        {/* It stays in the page, because a screen reader announces only a change of its text. */}
        <p class="unseen" role="status">
          {isFinished() && 'The report is finished.'}
        </p>
        <div class="scroller" tabIndex={0}>
          {hasFiles ? <Result /> : <Welcome />}
        </div>
      </main>
    </>
  );
}

// Without these, the browser would leave the page to show a dropped file.
addEventListener('dragover', (event) => {
  event.preventDefault();
});
addEventListener('drop', (event) => {
  event.preventDefault();
  addFiles([...(event.dataTransfer?.files ?? [])]);
});
document.getElementById('not-started')?.remove();
render(<Page />, document.getElementById('page') ?? document.body);
