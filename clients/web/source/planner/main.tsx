// The planner page. The simulator writes the report; this page has no rule and no calculation.
import { render } from 'preact';
import '../../../../sim/planning/planner/report.css';
import { ManualLink } from '../parts/manual_link.tsx';
import { download } from '../state/download.ts';
import '../style/colours.css';
import { Form } from './form.tsx';
import { About, Clusters, Welcome } from './inputs.tsx';
import { BLOCKING_TOPICS, type Report } from './job.ts';
import { FirstQuestion, questionsAbout, Remarks } from './list_questions.tsx';
import {
  activity,
  addFiles,
  calculate,
  failure,
  files,
  hasScenario,
  isUnsettled,
  report,
  standing,
  stop,
  tables,
  trials,
  whenReady,
  withReport,
} from './plan.ts';
import './planner.css';
import { Answers, openQuestion, Question } from './questions.tsx';
import { errorsOf, Reading } from './reading.tsx';
import { inPageWords, reportInPageWords } from './wording.ts';

function isFinished(): boolean {
  return activity.value === 'idle' && report.value !== undefined && failure.value === undefined;
}

function save({ document }: Report): void {
  download('cluster-report.html', reportInPageWords(document));
}

function saveScenario({ scenario }: Report): void {
  if (scenario !== undefined) download('cluster.scn', scenario);
}

/** The report is drawn before the next frame. */
function printPage(): void {
  requestAnimationFrame(() => {
    print();
  });
}

function Toolbar() {
  // A click leaves a field, which starts a job. The buttons must still take that click.
  const disabled = report.value === undefined && activity.value !== 'working';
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
            disabled={disabled}
            onClick={() => {
              withReport(save);
            }}
          >
            Save the report
          </button>
          {hasScenario.value && (
            <button
              type="button"
              title="The cluster of this report, for rehearsals, tests and labs"
              onClick={() => {
                withReport(saveScenario);
              }}
            >
              Save cluster.scn
            </button>
          )}
          <button
            type="button"
            disabled={disabled}
            onClick={() => {
              withReport(printPage);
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
        {whenReady.value !== undefined &&
          ` The ${whenReady.value === saveScenario ? 'file cluster.scn' : 'report'} is ${whenReady.value === printPage ? 'printed' : 'saved'} when it is ready.`}
      </span>
      <span class="hint">{all > 0 && `${done} of ${all} trials`}</span>
      <progress aria-label="Progress" max={questions} value={answered + (all > 0 ? done / all : 0)} />
      <button type="button" onClick={stop}>
        Stop
      </button>
    </div>
  );
}

/** It has the errors that stand beside no file. */
function Failure() {
  const beside = tables.value.flatMap(({ errors }) => errors);
  const lines = failure.value?.text.split('\n').filter((line) => !beside.includes(line)) ?? [];
  return (
    <div class="notice failure" role="alert">
      <h2>{report.value ? 'The report is incomplete' : 'There is no report yet'}</h2>
      {lines.length > 0 && <p id="failure">{inPageWords(lines.join('\n'))}</p>}
      {lines.length === 0 && <p>The errors are marked below. Remove a wrong file, or say how to read it.</p>}
    </div>
  );
}

function Result() {
  const shown = report.value;
  const hasErrors = tables.value.some((table) => errorsOf(table).length > 0);
  const blocking = questionsAbout(...BLOCKING_TOPICS);
  const needed = blocking.length === 0 ? openQuestion() : undefined;
  const hasFailed = failure.value !== undefined && blocking.length === 0 && needed === undefined;
  return (
    <>
      {shown === undefined && <h1 class="unseen">Cluster planning report</h1>}
      <FirstQuestion questions={blocking} />
      {needed !== undefined && <Question key={needed} option={needed} />}
      {needed === undefined && shown !== undefined && (
        <FirstQuestion questions={questionsAbout('host', 'figure')} />
      )}
      {(hasFailed || (isUnsettled.value && hasErrors)) && <Failure />}
      {shown !== undefined && <Remarks />}
      {standing.value?.warnings.map((warning) => (
        <p key={warning} class="notice" role="status">
          {inPageWords(warning)}
        </p>
      ))}
      {isUnsettled.value && <Reading />}
      {shown !== undefined && (
        // eslint-disable-next-line no-restricted-syntax -- sim/planning/planner has escaped all text, as in report.html
        <div class="paper" dangerouslySetInnerHTML={{ __html: reportInPageWords(shown.article) }} />
      )}
    </>
  );
}

function Page() {
  const hasFiles = files.value.length > 0;
  return (
    <>
      <Toolbar />
      {hasFiles && (
        <aside aria-label="Input">
          {!isUnsettled.value && <Reading />}
          <Answers />
          <Clusters />
          <Form />
          <About />
        </aside>
      )}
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
