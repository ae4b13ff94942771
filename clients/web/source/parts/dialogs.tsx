// The small dialogs: the questions, and help.
import type { JSX } from 'preact';
import { isExam } from '../state/exam.ts';
import {
  contents,
  currentLab,
  dialog,
  goOn,
  loading,
  obstacle,
  open,
  opened,
  restart,
  reveal,
} from '../state/session.ts';
import { submitted } from '../state/submitting.ts';
import { lacksName } from '../state/trainee.ts';
import { Course } from './course.tsx';
import { closeDialog, Dialog } from './dialog.tsx';
import { Grading } from './grading.tsx';
import { Examinee, FileText, LeaveLab, NewTrainee, WhoIsThere } from './hand_over.tsx';
import { ManualLink } from './manual_link.tsx';
import { Submit, SubmitOther } from './submit.tsx';

interface QuestionProps {
  title: string;
  text: string;
  yes: string;
  onYes: () => unknown;
}

function Question({ title, text, yes, onYes }: QuestionProps): JSX.Element {
  const agree = (): void => {
    closeDialog();
    onYes();
  };
  return (
    <Dialog title={title}>
      <p>{text}</p>
      <div class="button-row">
        <button class="primary" onClick={agree}>
          {yes}
        </button>
        <button autofocus onClick={closeDialog}>
          Cancel
        </button>
      </div>
    </Dialog>
  );
}

function Restart(): JSX.Element {
  const source = currentLab.value ?? opened.value;
  return (
    <Question
      title="Restart?"
      text={`The cluster returns to its first state, and your commands in it are discarded.${source?.kind === 'lab' && !isExam ? ' Hints and a solution that you have seen still count, and so does an attempt that solved the lab.' : ''}`}
      yes="Restart"
      onYes={() => source && restart(source)}
    />
  );
}

function Solution(): JSX.Element {
  return (
    <Question
      title="Show the solution?"
      text="Unless you have solved this lab already, your submission will say that you saw it, also after a restart."
      yes="Show the solution"
      onYes={() => reveal('solution')}
    />
  );
}

function InOtherTab(): JSX.Element {
  const source = opened.value;
  return (
    <Dialog title="This is open in another tab" onClose={null}>
      <p>
        Your work in &quot;{source?.title}&quot; goes on in that tab. Nothing is lost if you bring it back
        here.
      </p>
      <div class="button-row">
        <button class="primary" onClick={() => source && void open(source)}>
          Continue here
        </button>
        <button onClick={() => (dialog.value = 'course')}>Choose another lab</button>
      </div>
    </Dialog>
  );
}

function StillRunning(): JSX.Element {
  return (
    <Dialog title="Your commands are still running">
      <p>Those that have not begun yet are not part of your work, unless you let them finish.</p>
      <div class="button-row">
        <button class="primary" autofocus onClick={() => void goOn('after finishing')}>
          Let them finish
        </button>
        <button onClick={() => void goOn('at once')}>Go on without them</button>
        <button onClick={closeDialog}>Cancel</button>
      </div>
    </Dialog>
  );
}

function SubmittedText(): JSX.Element {
  return (
    <Dialog title="The text of your submission">
      {submitted.value && <FileText file={submitted.value} />}
    </Dialog>
  );
}

const helpSections = {
  Time: {
    Auto: 'Time passes while a command waits or the cluster reacts to it, and stands while you read.',
    'Run, Pause': 'Time always passes, or never.',
    Step: 'Runs to the next thing that happens.',
    'advance 5min': 'In the console: lets that much time pass at once.',
  },
  Keyboard: {
    'Alt+P': 'Pause, or go on',
    'Alt+N': 'Step',
    'Alt+Z': 'Undo',
    'Alt+C': 'Go to the console',
    'Alt+M': 'Enlarge or restore the panel that has the focus',
    'Alt+W': 'Hide that panel. The bar at the right edge opens it again.',
    'Arrow keys': 'Select a role of a node. In the console: earlier commands.',
    Enter: 'Open the menu of the selected role',
    Tab: 'In the console: complete a word. In an empty line: go to the next control.',
    'Shift+Enter': 'In the console: begin another line',
    'Ctrl+C': 'In the console: stop a loop or a wait',
  },
};

function Help(): JSX.Element {
  return (
    <Dialog title="Help">
      <p>
        Select an object to see its properties. Right-click it, or use Actions and Faults, to change it. Each
        menu entry shows the command that it runs. Type help in the console for all commands.
      </p>
      {Object.entries(helpSections).map(([title, terms]) => (
        <div class="properties" key={title}>
          <h3>{title}</h3>
          <dl>
            {Object.entries(terms).map(([term, text]) => (
              <div key={term}>
                <dt>{term}</dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
        </div>
      ))}
      <p class="summary">
        wsfcsim {contents.value.version}. This is a simulation: no real cluster is changed. <ManualLink />
      </p>
    </Dialog>
  );
}

const dialogs = {
  course: Course,
  submit: () => <Submit allLabs={false} />,
  submitAll: () => <Submit allLabs />,
  restart: Restart,
  solution: Solution,
  help: Help,
  grading: Grading,
  newTrainee: NewTrainee,
  submitOther: SubmitOther,
  fileText: SubmittedText,
  leaveLab: LeaveLab,
  stillRunning: StillRunning,
  whoIsThere: WhoIsThere,
  inOtherTab: InOtherTab,
};

export function Dialogs(): JSX.Element | null {
  if (lacksName.value && obstacle.value !== 'whoIsThere') return loading.value ? null : <Examinee />;
  const name = dialog.value ?? (loading.value ? undefined : obstacle.value);
  const Shown = name && dialogs[name];
  return Shown === undefined ? null : <Shown />;
}
