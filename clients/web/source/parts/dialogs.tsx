// The small dialogs: the questions, and help.
import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { contents, currentLab, dialog, labsToSubmit, open, opened, reveal } from '../state/session';
import { forgetTrainee } from '../state/storage';
import { Course } from './course';
import { closeDialog, Dialog } from './dialog';
import { Grading } from './grading';
import { ManualLink } from './manual_link';
import { Submit } from './submit';

interface QuestionProps {
  title: string;
  text: string;
  yes: string;
  onYes: () => unknown;
  /** A button for what should be done first. */
  children?: ComponentChildren;
}

function Question({ title, text, yes, onYes, children }: QuestionProps): JSX.Element {
  const agree = (): void => {
    closeDialog();
    onYes();
  };
  return (
    <Dialog title={title}>
      <p>{text}</p>
      <div class="button-row">
        {children}
        <button class={children ? undefined : 'primary'} onClick={agree}>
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
      text="The cluster returns to its first state, and your commands in it are discarded."
      yes="Restart"
      onYes={() => source && open(source, true)}
    />
  );
}

function Solution(): JSX.Element {
  return (
    <Question
      title="Show the solution?"
      text="The submission of this attempt will say that you saw it."
      yes="Show the solution"
      onYes={() => reveal('solution')}
    />
  );
}

function NewTrainee(): JSX.Element {
  const hasWork = useMemo(labsToSubmit, []) > 0;
  return (
    <Question
      title="Begin as a new trainee?"
      text="This removes the name, the progress and the work of the last trainee. Other courses in this browser lose their work too."
      yes="Remove all work"
      onYes={forgetTrainee}
    >
      {hasWork && (
        <button class="primary" onClick={() => (dialog.value = 'submitAll')}>
          Save the submissions first
        </button>
      )}
    </Question>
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
};

export function Dialogs(): JSX.Element | null {
  const Shown = dialog.value && dialogs[dialog.value];
  return Shown === undefined ? null : <Shown />;
}
