// The list of labs by module, with the trainee's progress, and the sandboxes.
import type { JSX } from 'preact';
import type { Source } from '../connection.ts';
import { attemptsToSubmit } from '../state/course_file.ts';
import { isExam } from '../state/exam.ts';
import { canGrade } from '../state/grading.ts';
import { onlyWatches } from '../state/picture.ts';
import { isSolved as isSolvedAmong, otherWork } from '../state/progress.ts';
import { contents, dialog, labs, offerNewTrainee, open, workIn } from '../state/session.ts';
import { offerOtherWork } from '../state/submitting.ts';
import { Dialog } from './dialog.tsx';
import { Icon } from './icon.tsx';
import { ManualLink } from './manual_link.tsx';
import { labFacts } from './task.tsx';

function isSolved(source: Source): boolean {
  return isSolvedAmong(source, contents.value.sources);
}

/** The page of an examination cannot tell what is solved, so it counts what is started. */
function isDone(source: Source): boolean {
  return isExam ? workIn(source) !== undefined : isSolved(source);
}

function ProgressIcon({ source }: { source: Source }): JSX.Element {
  if (source.kind === 'scenario') return <Icon name="cluster" />;
  if (isSolved(source)) return <Icon name="good" label="Solved:" />;
  return workIn(source) === undefined ? <Icon name="open" /> : <Icon name="edit" label="Started:" />;
}

function Module({ title, sources }: { title: string; sources: Source[] }): JSX.Element {
  return (
    <div class="module">
      <h3>
        {title}
        {sources[0]?.kind === 'lab' && (
          <span class="summary">
            {sources.filter(isDone).length} of {sources.length}
          </span>
        )}
      </h3>
      <ul>
        {sources.map((source, at) => (
          <li key={at}>
            <button class="plain" disabled={onlyWatches.value} onClick={() => void open(source)}>
              <ProgressIcon source={source} />
              <span>
                {source.kind === 'lab' && `${labs.value.indexOf(source) + 1}. `}
                {source.title}
                <small>{labFacts(source)}</small>
              </span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Work in labs that have changed or gone, or that belong to another page. */
function OtherWork(): JSX.Element | null {
  const found = contents.value.server ? [] : otherWork(contents.value.sources);
  if (found.length === 0) return null;
  return (
    <div class="module">
      <h3>Other work</h3>
      <ul>
        {found.map((work) => (
          <li key={work.key}>
            <button
              class="plain"
              onClick={() => (work.source ? void open(work.source) : offerOtherWork(work))}
            >
              <Icon name={work.source ? 'edit' : 'download'} />
              <span>
                {work.source?.title ?? work.name}
                <small>{work.source ? 'Continue in the earlier version' : 'Download as a file'}</small>
              </span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

export function Course(): JSX.Element {
  const moduleOf = (lab: Source): string => lab.module || 'Labs';
  const modules = [...new Set(labs.value.map(moduleOf))];
  const solved = labs.value.filter(isDone).length;
  const unsolved = labs.value.find((lab) => !isDone(lab));
  const hasWork = attemptsToSubmit(contents.value.sources).length > 0;
  return (
    <Dialog title={contents.value.title ?? 'Failover clustering and live migration'} wide>
      <div class="course-head">
        <p>
          {isExam && <b>This is an examination. </b>}
          Each lab gives you a simulated Hyper-V cluster and a task. Solve it with the menus or with the
          cmdlets of a real cluster.{' '}
          {contents.value.server && (
            <b>Opening one replaces the server&apos;s cluster for everyone who is attached.</b>
          )}
        </p>
        <label>
          {solved} of {labs.value.length} {isExam ? 'started' : 'solved'}
          <progress value={solved} max={Math.max(1, labs.value.length)} />
        </label>
        <ManualLink />
        {canGrade.value && <button onClick={() => (dialog.value = 'grading')}>Grade a class</button>}
        {!onlyWatches.value && <button onClick={offerNewTrainee}>New trainee</button>}
        {hasWork && (
          <button onClick={() => (dialog.value = 'submitAll')}>
            <Icon name="download" />
            Submit all labs
          </button>
        )}
        {unsolved !== undefined && !onlyWatches.value && (
          <button class="primary" autofocus onClick={() => void open(unsolved)}>
            {solved === 0 ? 'Start' : 'Continue'} with lab {labs.value.indexOf(unsolved) + 1}
            <Icon name="arrow" />
          </button>
        )}
      </div>
      <div class="modules">
        {modules.map((name) => (
          <Module key={name} title={name} sources={labs.value.filter((lab) => moduleOf(lab) === name)} />
        ))}
        <Module
          title="Practice clusters"
          sources={contents.value.sources.filter((source) => source.kind === 'scenario')}
        />
        <OtherWork />
      </div>
    </Dialog>
  );
}
