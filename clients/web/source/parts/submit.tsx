// The dialog that downloads the work in the open lab, or in all labs.
import { type Signal, useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { isExam } from '../state/exam.ts';
import { frame } from '../state/picture.ts';
import { offerNewTrainee, openSolvingAttempt, otherSolvingAttempt } from '../state/session.ts';
import { labsToSubmit, otherToSubmit, submit, submitCourse, submitOther } from '../state/submitting.ts';
import { isSameName, traineeName } from '../state/trainee.ts';
import { Dialog } from './dialog.tsx';
import { newcomer } from './hand_over.tsx';
import { NameField } from './name_field.tsx';

/** Somebody who has not begun as a new trainee would hand in the last one's work. */
function OwnName({ name }: { name: Signal<string> }): JSX.Element {
  const owner = traineeName();
  const isOther = owner !== undefined && !isSameName(owner, name.value);
  const beginAnew = (): void => {
    newcomer.value = name.value;
    offerNewTrainee();
  };
  return (
    <>
      <NameField label="Your name" name={name} />
      {isOther && (
        <>
          <p>
            The work in this browser is that of <b>{owner}</b>.{' '}
            <button type="button" onClick={beginAnew}>
              Begin as a new trainee
            </button>
          </p>
          <label class="tick-box">
            <input type="checkbox" required /> I did this work, and only correct my name
          </label>
        </>
      )}
    </>
  );
}

function Standing(): JSX.Element | null {
  const lab = frame.value?.lab;
  if (lab === undefined || lab.solved || isExam) return null;
  if (otherSolvingAttempt() === undefined)
    return (
      <p>
        <b>The lab is not solved yet.</b>
        {frame.value?.ticking === true && ' What you have begun will end before it is graded.'}
      </p>
    );
  return (
    <p>
      <b>This attempt does not solve the lab, but an earlier one did.</b>{' '}
      <button type="button" onClick={openSolvingAttempt}>
        Return to the solving attempt
      </button>
    </p>
  );
}

export function Submit({ allLabs }: { allLabs: boolean }): JSX.Element {
  const trainee = useSignal(traineeName() ?? '');
  const count = useMemo(labsToSubmit, []);
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    (event.submitter?.id === 'submit-course' ? submitCourse : submit)(trainee.value.trim());
  };
  // After "Submit all labs" and in an examination, Enter must not hand in a single lab.
  const onlyCourse = count > 0 && (allLabs || isExam);
  const isCourseFirst = onlyCourse || count > 1;
  const thisLab = !onlyCourse && (
    <button key="lab" class={isCourseFirst ? undefined : 'primary'}>
      Download the submission
    </button>
  );
  const course = count > 0 && (
    <button key="course" id="submit-course" class={isCourseFirst ? 'primary' : undefined}>
      Download all labs ({count})
    </button>
  );
  return (
    <Dialog title="Submit your work">
      <form onSubmit={onSubmit}>
        <p>
          The file holds your commands with their times{isExam ? '' : ', and which help you used'}. Your
          trainer replays it to grade it.{' '}
          {count > 0 &&
            `One file can hold all labs that you have worked on, each with ${isExam ? 'its current work' : 'the last attempt that solved it, if there is one'}.`}
        </p>
        {isCourseFirst && !onlyCourse && <p>&quot;Download the submission&quot; saves only the open lab.</p>}
        {!onlyCourse && <Standing />}
        <OwnName name={trainee} />
        <div class="button-row">{isCourseFirst ? [course, thisLab] : [thisLab, course]}</div>
      </form>
    </Dialog>
  );
}

/** Work under "Other work" in the course. */
export function SubmitOther(): JSX.Element {
  const trainee = useSignal(traineeName() ?? '');
  const work = otherToSubmit.value;
  const onSubmit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (work !== undefined) submitOther(work, trainee.value.trim());
  };
  return (
    <Dialog title="Submit other work">
      <form onSubmit={onSubmit}>
        <p>Your trainer grades this work in {work?.name} with the version of the lab in which you did it.</p>
        <OwnName name={trainee} />
        <div class="button-row">
          <button class="primary">Download the submission</button>
        </div>
      </form>
    </Dialog>
  );
}
