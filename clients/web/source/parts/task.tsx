// The lab's task with its live checks, or a short guide in a sandbox.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Source } from '../connection.ts';
import type { Check, LabState } from '../snapshot.ts';
import { isExam } from '../state/exam.ts';
import { onlyWatches } from '../state/picture.ts';
import { contents, currentLab, dialog, labs, nextLab, open, opened, reveal } from '../state/session.ts';
import { focusConsole } from '../state/typed_lines.ts';
import { isMigrationSandbox } from '../state/watched_migration.ts';
import { Icon } from './icon.tsx';
import { LabStatus } from './lab_status.tsx';
import { Panel, Scroller } from './panel.tsx';

export function labFacts({ difficulty, minutes }: Source): string {
  const level = difficulty && difficulty.charAt(0).toUpperCase() + difficulty.slice(1);
  return [level, minutes && `${minutes} min`].filter(Boolean).join(' · ');
}

/** Lines break between the words, and not after the dash of a parameter. */
function Command({ line }: { line: string }): JSX.Element {
  return (
    <code>{line.split(/( )/).map((word, at) => (word === ' ' ? word : <span key={at}>{word}</span>))}</code>
  );
}

/** A lab's author puts commands between backticks. */
function Prose({ text }: { text: string }): JSX.Element {
  return (
    <>{text.split(/`([^`]+)`/).map((part, at) => (at % 2 === 0 ? part : <Command key={at} line={part} />))}</>
  );
}

const checkLooks = {
  goal: { met: ['good', 'good', 'Reached:'], open: ['open', 'off', 'Not reached:'] },
  condition: { met: ['shield', 'good', 'Holds:'], open: ['open', 'off', 'Does not hold now:'] },
  limit: { met: ['shield', 'good', 'Kept so far:'], open: ['bad', 'bad', 'Broken:'] },
} as const;

function timeLeftText(seconds: number): string {
  return seconds < 60 ? `${seconds} s left` : `${Math.floor(seconds / 60)} min ${seconds % 60} s left`;
}

interface ChecksProps {
  title: string;
  checks: Check[];
  /** Meeting them is an achievement. */
  counted?: boolean;
}

function Checks({ title, checks, counted }: ChecksProps): JSX.Element | null {
  if (checks.length === 0) return null;
  return (
    <>
      <h4>
        {title}
        {counted && (
          <span class="summary">
            {checks.filter((check) => check.met).length} of {checks.length}
          </span>
        )}
      </h4>
      <ul class="checks">
        {checks.map(({ text, kind, met, metAtStart, found, secondsLeft }, at) => {
          const [icon, tone, label] = checkLooks[metAtStart ? 'condition' : kind][met ? 'met' : 'open'];
          return (
            <li key={at} class={`tone-${tone}`}>
              <Icon name={icon} label={label} />
              <span>
                {text}
                {!met && kind === 'limit' && <small>{found}</small>}
                {secondsLeft !== undefined && <small class="time-left">{timeLeftText(secondsLeft)}</small>}
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}

/** The page of an examination has only the sentences of the checks. */
function ExamGoals({ goals }: { goals: NonNullable<Source['goals']> }): JSX.Element {
  const lists = [
    { title: 'Goals', icon: 'open', items: goals.filter(({ kind }) => kind === 'goal') },
    { title: 'Limits', icon: 'shield', items: goals.filter(({ kind }) => kind === 'limit') },
  ] as const;
  return (
    <>
      {lists
        .filter(({ items }) => items.length > 0)
        .map(({ title, icon, items }) => (
          <div key={title}>
            <h4>{title}</h4>
            <ul class="checks">
              {items.map(({ text }, at) => (
                <li key={at} class="tone-off">
                  <Icon name={icon} />
                  <span>{text}</span>
                </li>
              ))}
            </ul>
          </div>
        ))}
      <p class="summary">
        This is an examination: the page does not check your work. If a goal has to last for some time, the
        grading lets the rest of that time pass.
      </p>
    </>
  );
}

/** Scrolls into view when it appears. */
function Card({ kind, children }: { kind: string; children: ComponentChildren }): JSX.Element {
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => card.current?.scrollIntoView({ block: 'nearest' }), []);
  return (
    <div class={`card ${kind}`} ref={card}>
      {children}
    </div>
  );
}

function Explanation({ explanation }: { explanation: NonNullable<LabState['explanation']> }): JSX.Element {
  return (
    <Card kind="explanation">
      <h4>Why it works</h4>
      {explanation.paragraphs.map((paragraph, at) => (
        <p key={at}>
          <Prose text={paragraph} />
        </p>
      ))}
      {explanation.links
        .filter(({ url }) => url.startsWith('https://'))
        .map(({ title, url }) => (
          <p key={url}>
            <a href={url} target="_blank" rel="noreferrer">
              {title}
            </a>
          </p>
        ))}
    </Card>
  );
}

function Help({ lab }: { lab: LabState }): JSX.Element {
  return (
    <>
      {lab.hints.map((hint, at) => (
        <Card key={at} kind="hint">
          <b>Hint {at + 1}.</b> <Prose text={hint} />
        </Card>
      ))}
      {lab.solution !== undefined && (
        <Card kind="solution">
          <h4>One solution</h4>
          {lab.solution.map((line, at) => (
            <button key={at} class="plain" title="Put it into the console" onClick={() => focusConsole(line)}>
              <Command line={line} />
            </button>
          ))}
        </Card>
      )}
      {lab.explanation !== undefined &&
        lab.explanation.paragraphs.length + lab.explanation.links.length > 0 && (
          <Explanation explanation={lab.explanation} />
        )}
    </>
  );
}

function HelpButtons({ lab }: { lab: LabState }): JSX.Element {
  return (
    <>
      <button disabled={lab.hintsLeft === 0} onClick={() => void reveal('hint')}>
        <Icon name="hint" />
        Hint ({lab.hintsLeft})
      </button>
      <button
        disabled={!lab.hasSolution || lab.solution !== undefined}
        onClick={() => (dialog.value = 'solution')}
      >
        Solution
      </button>
    </>
  );
}

function LabButtons({ lab }: { lab: LabState }): JSX.Element {
  const next = nextLab.value;
  return (
    <div class="task-foot">
      <LabStatus lab={lab} />
      <fieldset class="button-row" disabled={onlyWatches.value}>
        {!isExam && <HelpButtons lab={lab} />}
        <button disabled={currentLab.value === undefined} onClick={() => (dialog.value = 'restart')}>
          Restart
        </button>
      </fieldset>
      <fieldset class="button-row" disabled={onlyWatches.value}>
        <button onClick={() => (dialog.value = 'submit')}>
          <Icon name="download" />
          Submit
        </button>
        <button
          class={lab.solved ? 'primary' : undefined}
          disabled={!next}
          onClick={() => next && void open(next)}
        >
          Next lab
          <Icon name="arrow" />
        </button>
      </fieldset>
    </div>
  );
}

function LabTask({ lab }: { lab: LabState }): JSX.Element {
  const source = currentLab.value;
  const goals = lab.checks.filter((check) => check.kind === 'goal');
  const place = source && (
    <span class="summary">{`Lab ${labs.value.indexOf(source) + 1} of ${labs.value.length}`}</span>
  );
  return (
    <Panel id="task" title="Task" tools={place}>
      <Scroller key={lab.name} label="Task and checks">
        <h3>{lab.title}</h3>
        {source && <p class="summary">{[source.module, labFacts(source)].filter(Boolean).join(' · ')}</p>}
        {lab.tasks.map((task, at) => (
          <p key={at}>
            <Prose text={task} />
          </p>
        ))}
        {source?.goals && <ExamGoals goals={source.goals} />}
        <Checks title="Goals" checks={goals.filter((check) => !check.metAtStart)} counted />
        <Checks title="Must still hold at the end" checks={goals.filter((check) => check.metAtStart)} />
        <Checks title="Limits" checks={lab.checks.filter((check) => check.kind === 'limit')} />
        <Help lab={lab} />
      </Scroller>
      <LabButtons lab={lab} />
    </Panel>
  );
}

function Ideas({ hasPool }: { hasPool: boolean }): JSX.Element {
  return (
    <ol class="ideas">
      <li>Right-click a VM and live-migrate it. A panel draws its passes and its blackout.</li>
      <li>Right-click a node, pause it and drain its roles.</li>
      <li>Select a node and cut its power under Faults. The events say why the cluster acts.</li>
      <li>Cut the power of one node after another, and watch the votes under Quorum. Then undo it.</li>
      {hasPool && (
        <>
          <li>Drain a node and resume it. Watch the repair, and try to drain a second node meanwhile.</li>
          <li>Fail a drive in one node after the other. When a volume fails, select it to see why.</li>
        </>
      )}
    </ol>
  );
}

function MigrationIdeas(): JSX.Element {
  return (
    <ol class="ideas">
      <li>In the panel Live migration, open Control code and start the migration of SQL01.</li>
      <li>
        Under Load, let SQL01 write almost as fast as the network. Migrate it back, and compare the blackouts.
      </li>
      <li>Keep that load, and choose a faster network.</li>
      <li>
        Cancel a migration while it copies. Then press Pause when one enters its blackout, and cancel it.
      </li>
      <li>
        Under Fault, crash a host in a phase of your choice. Then start a migration. To skip the wait for the
        failover, type <code>advance 5min</code> in the console.
      </li>
    </ol>
  );
}

function Sandbox({ hasPool }: { hasPool: boolean }): JSX.Element {
  const { server } = contents.value;
  return (
    <Panel id="task" title={server ? 'Server' : 'Practice cluster'}>
      <Scroller label="Guide">
        <h3>{server ? 'Shared cluster' : opened.value?.title}</h3>
        <p>
          {server
            ? 'Every program that is attached to the server works on this cluster. What you do in PowerShell appears here.'
            : 'There is no task here, and nothing is graded. Undo takes back any change.'}
        </p>
        <h4>Things to try</h4>
        {isMigrationSandbox.value ? <MigrationIdeas /> : <Ideas hasPool={hasPool} />}
      </Scroller>
      <div class="task-foot">
        <fieldset class="button-row" disabled={onlyWatches.value}>
          <button disabled={opened.value === undefined} onClick={() => (dialog.value = 'restart')}>
            Restart
          </button>
          <button class="primary" onClick={() => (dialog.value = 'course')}>
            Choose a lab
          </button>
        </fieldset>
      </div>
    </Panel>
  );
}

export function Task({ lab, hasPool }: { lab: LabState | undefined; hasPool: boolean }): JSX.Element {
  return lab === undefined ? <Sandbox hasPool={hasPool} /> : <LabTask lab={lab} />;
}
