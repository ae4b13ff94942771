// The dialogs around a change of trainee, and before a server drops its lab. state/trainee.ts has the rules.
import { type Signal, signal, useSignal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { countText, errorText } from '../format.ts';
import { download, fileName } from '../state/download.ts';
import { isExam } from '../state/exam.ts';
import { canGrade } from '../state/grading.ts';
import type { Work } from '../state/progress.ts';
import {
  admitTrainee,
  dialog,
  obstacle,
  offerNewTrainee,
  replaceCluster,
  save,
  saveRunningCommands,
  submissionOf,
  wanted,
} from '../state/session.ts';
import { submissionFile, submitted } from '../state/submitting.ts';
import {
  beginNewTrainee,
  isSameName,
  nameForUnknown,
  nameTrainee,
  type SavedFile,
  stopAskingWhoIsThere,
  type TraineeFile,
  traineeFile,
  traineeName,
  workOfTrainee,
} from '../state/trainee.ts';
import { closeDialog, Dialog } from './dialog.tsx';
import { NameField } from './name_field.tsx';

/** The name of somebody who found the last trainee's work when submitting. */
export const newcomer = signal('');

/** For a browser or a frame that does not download. */
export function FileText({ file }: { file: SavedFile }): JSX.Element {
  return (
    <label class="field">
      Copy this text into a file of your own
      <textarea readOnly rows={4} value={file.text} onFocus={(event) => event.currentTarget.select()} />
    </label>
  );
}

/** The text is hidden at first, because the next trainee may be looking. An examinee must say "Yes" to get it. */
function SentFile({ file }: { file: SavedFile }): JSX.Element {
  return (
    <>
      <p role="status">
        The work was sent to the downloads as <b>{fileName(file.name)}</b>. Check that the file is there. It
        is meant for the trainer.
      </p>
      <details>
        <summary>If the file has not arrived</summary>
        {isExam && obstacle.value === 'whoIsThere' ? (
          <p>The examinee who did the work can continue it, and submit it again.</p>
        ) : (
          <FileText file={file} />
        )}
      </details>
    </>
  );
}

interface SaveProps<File extends SavedFile> {
  write: () => Promise<File>;
  file: Signal<File | undefined>;
  problem: Signal<string | undefined>;
  /** What follows once the file has arrived. */
  action: string;
  onArrived: () => void;
  /** The fields of the first step. */
  children: ComponentChildren;
}

/** First the work goes into a file. Then the user confirms that it has arrived. */
function SaveFirst<File extends SavedFile>(props: SaveProps<File>): JSX.Element {
  const { write, file, problem, action, onArrived, children } = props;
  const back = useRef<HTMLButtonElement>(null);
  // A second Enter must not confirm a file that nobody has looked for.
  useLayoutEffect(() => back.current?.focus(), [file.value]);
  const saveFile = async (): Promise<void> => {
    file.value = await write();
    problem.value = undefined;
    download(file.value.name, file.value.text);
  };
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (file.value !== undefined) onArrived();
    else saveFile().catch((error: unknown) => (problem.value = errorText(error)));
  };
  return (
    <form onSubmit={onSubmit}>
      {file.value === undefined ? children : <SentFile file={file.value} />}
      {problem.value !== undefined && (
        <p class="form-problem" role="alert">
          {problem.value}
        </p>
      )}
      <div class="button-row">
        {file.value === undefined ? (
          <button class="primary">Save the work</button>
        ) : (
          <>
            <button key="back" type="button" ref={back} onClick={() => (file.value = undefined)}>
              Back
            </button>
            <button key="arrived" class="primary">
              The file has arrived: {action}
            </button>
          </>
        )}
        <button type="button" onClick={closeDialog}>
          Cancel
        </button>
      </div>
    </form>
  );
}

/** A newcomer may type their own name here, which would give them the work. */
function LastName({ last, next }: { last: Signal<string>; next: string }): JSX.Element {
  const [owner, name] = [traineeName(), last.value.trim()];
  const isDoubtful =
    name !== '' && !isSameName(name, owner ?? '') && (owner !== undefined || isSameName(name, next));
  return (
    <>
      <NameField
        label="Name of the last trainee, who did this work (if known)"
        name={last}
        optional
        autofocus={false}
      />
      {isDoubtful && (
        <label class="tick-box">
          <input type="checkbox" required /> {name} did this work{owner !== undefined && `, and not ${owner}`}
        </label>
      )}
    </>
  );
}

/** Such as "3 labs and 1 practice cluster". */
function amountOf(work: Work[]): string {
  const count = (kind: string): number =>
    new Set(work.flatMap((one) => (one.kind === kind ? one.name : []))).size;
  const [labs, clusters] = [count('lab'), count('scenario')];
  return [labs > 0 && countText(labs, 'lab'), clusters > 0 && countText(clusters, 'practice cluster')]
    .filter(Boolean)
    .join(' and ');
}

export function NewTrainee(): JSX.Element {
  const work = useMemo(() => {
    save();
    return workOfTrainee();
  }, []);
  const file = useSignal<TraineeFile | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  const hasWork = useSignal(work.length > 0);
  const next = useSignal(newcomer.peek());
  const last = useSignal(traineeName() ?? '');
  useLayoutEffect(() => () => void (newcomer.value = ''), []);
  const write = async (): Promise<TraineeFile> => {
    const trainee = last.value.trim() || (traineeName() ?? nameForUnknown());
    await saveRunningCommands();
    save();
    return traineeFile(trainee, (attempt) => submissionOf(attempt, trainee));
  };
  const begin = (): void => {
    save();
    if (beginNewTrainee(next.value.trim(), file.value)) return;
    problem.value = 'Nothing was removed, because more work has been done meanwhile. Save the work again.';
    file.value = undefined;
    hasWork.value = true;
  };
  const nextName = !isExam && <NameField label="Name of the new trainee" name={next} optional />;
  return (
    <Dialog title="Begin as a new trainee">
      <p>
        {isExam
          ? "This removes the last trainee's name and work from this examination. Courses and other examinations in this browser keep theirs."
          : "This removes the last trainee's name, progress and work from every course in this browser. Examinations keep theirs."}{' '}
        {work.length > 0 && `The work in ${amountOf(work)} is saved to a file first.`}
      </p>
      {hasWork.value ? (
        <SaveFirst write={write} file={file} problem={problem} action="remove the work" onArrived={begin}>
          {nextName}
          <LastName last={last} next={next.value} />
        </SaveFirst>
      ) : (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            begin();
          }}
        >
          <p>There are no commands to save.</p>
          {nextName}
          <div class="button-row">
            <button class="primary">Begin</button>
            <button type="button" onClick={closeDialog}>
              Cancel
            </button>
          </div>
        </form>
      )}
    </Dialog>
  );
}

export function WhoIsThere(): JSX.Element {
  const amount = useMemo(() => amountOf(workOfTrainee()), []);
  const isOnlyUser = useSignal(false);
  const name = traineeName();
  const admit = (): void => {
    if (isOnlyUser.value) stopAskingWhoIsThere();
    void admitTrainee();
  };
  return (
    <Dialog title="Is this your work?" onClose={null}>
      {submitted.value !== undefined && <SentFile file={submitted.value} />}
      <p>
        This browser has work{' '}
        {name !== undefined && (
          <>
            of <b>{name}</b>{' '}
          </>
        )}
        in {amount}
        {isExam ? ' of this examination' : ''}.
      </p>
      <div class="button-row">
        <button onClick={admit}>Yes, continue my work</button>
        <button onClick={offerNewTrainee}>No, I am a new trainee</button>
        {canGrade.value && <button onClick={() => (dialog.value = 'grading')}>Grade a class</button>}
      </div>
      {!isExam && (
        <label class="tick-box">
          <input type="checkbox" onChange={(event) => (isOnlyUser.value = event.currentTarget.checked)} />{' '}
          Only I use this computer: do not ask again
        </label>
      )}
    </Dialog>
  );
}

export function Examinee(): JSX.Element {
  const name = useSignal(traineeName() ?? '');
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    nameTrainee(name.value.trim());
  };
  return (
    <Dialog title="Who takes this examination?" onClose={null}>
      <form onSubmit={onSubmit}>
        <p>Your work is kept and handed in under this name.</p>
        <NameField label="Your name" name={name} />
        <div class="button-row">
          <button class="primary">Go to the examination</button>
        </div>
      </form>
    </Dialog>
  );
}

export function LeaveLab(): JSX.Element {
  const file = useSignal<SavedFile | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  const source = wanted.value;
  const name = useSignal(traineeName() ?? '');
  const write = (): Promise<SavedFile> => {
    nameTrainee(name.value.trim());
    return submissionFile(name.value.trim());
  };
  return (
    <Dialog title="Save your work first">
      <p>
        A server has one lab at a time. Starting &quot;{source?.title}&quot; replaces the work in this one.
      </p>
      <SaveFirst
        write={write}
        file={file}
        problem={problem}
        action="start it"
        onArrived={() => source && void replaceCluster(source)}
      >
        <NameField label="Your name" name={name} />
      </SaveFirst>
    </Dialog>
  );
}
