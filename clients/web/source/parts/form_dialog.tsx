// The one component behind all dialogs that configure the cluster. It shows the commands that it will run.
import type { JSX, TargetedSubmitEvent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Form } from '../snapshot.ts';
import {
  closeForm,
  formIsOffered,
  type OpenForm,
  openedForm,
  shownForm,
  submitForm,
} from '../state/open_form.ts';
import { frame } from '../state/picture.ts';
import { Dialog } from './dialog.tsx';
import { FormField } from './form_fields.tsx';
import { Icon } from './icon.tsx';

function Commands({ lines }: { lines: string[] }): JSX.Element {
  return (
    <div class="form-commands">
      <h3 id="commands-title">{lines.length > 1 ? 'Commands' : 'Command'}</h3>
      <div role="group" aria-labelledby="commands-title" tabIndex={0}>
        {lines.length === 0 && <p class="summary">Nothing has been changed yet.</p>}
        {lines.map((line, at) => (
          <code key={at}>{line}</code>
        ))}
      </div>
    </div>
  );
}

/** The commands that have run, with their output or their error. */
function Answers({ answers }: Pick<OpenForm, 'answers'>): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  const last = answers.at(-1);
  const failed = last !== undefined && last.result !== 'done';
  useLayoutEffect(() => {
    if (failed) list.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [last]);
  return (
    <div class="form-answers" role="group" aria-label="Result" tabIndex={0} ref={list}>
      {answers.map(({ line, result, output, error }, at) => (
        <div
          key={at}
          class={result === 'done' ? undefined : 'form-refusal'}
          role={result === 'done' ? undefined : 'alert'}
        >
          <code>&gt; {line}</code>
          <pre>
            {result !== 'done' && <Icon name="bad" label="Error:" />}
            {result === 'interrupted'
              ? 'Stopped waiting. What the command started goes on.'
              : [output.trimEnd(), error].filter(Boolean).join('\n')}
          </pre>
        </div>
      ))}
    </div>
  );
}

function Progress({ phase }: Pick<OpenForm, 'phase'>): JSX.Element {
  const waits =
    frame.value?.clock.mode === 'paused' ? 'The command waits, and time is paused.' : 'The command waits.';
  const texts = { editing: '', running: waits, finished: 'Done.' };
  return (
    <p class="summary" role="status">
      {texts[phase]}
    </p>
  );
}

function FormBody({ form, state }: { form: Form; state: OpenForm }): JSX.Element {
  const element = useRef<HTMLFormElement>(null);
  const { phase, given, tried, answers } = state;
  const isEditing = phase === 'editing';
  const obstacle =
    isEditing && !formIsOffered.value ? 'This is no longer possible: the cluster has changed.' : form.problem;
  const focus = (selector: string): void => element.current?.querySelector<HTMLElement>(selector)?.focus();
  // This waits for the dialog to open, which would put the focus on its Close button.
  useLayoutEffect(() => {
    queueMicrotask(() => focus(isEditing ? 'input, select, textarea, .primary' : '.closes'));
  }, [isEditing]);
  const onSubmit = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    void submitForm().then((isValid) => isValid || requestAnimationFrame(() => focus('[aria-invalid=true]')));
  };
  return (
    <form class="cluster-form" noValidate onSubmit={onSubmit} ref={element}>
      <div class="form-fields" hidden={!isEditing}>
        {form.help !== undefined && <p>{form.help}</p>}
        {form.fields.map((field) => (
          <FormField key={field.key} field={field} given={given.get(field.key)} showsProblem={tried} />
        ))}
      </div>
      {answers.length > 0 && <Answers answers={answers} />}
      {phase !== 'finished' && <Commands lines={isEditing ? form.lines : form.lines.slice(answers.length)} />}
      {obstacle !== undefined && (
        <p class="form-problem" role="alert">
          {obstacle}
        </p>
      )}
      <div class="button-row">
        <Progress phase={phase} />
        {isEditing && <button class="primary">{form.button}</button>}
        <button type="button" class={phase === 'finished' ? 'closes primary' : 'closes'} onClick={closeForm}>
          {{ editing: 'Cancel', running: 'Continue in the background', finished: 'Finish' }[phase]}
        </button>
      </div>
    </form>
  );
}

export function FormDialog(): JSX.Element | null {
  const [form, state] = [shownForm.value, openedForm.value];
  if (form === undefined || state === undefined) return null;
  return (
    <Dialog key={form.name} title={form.title} onClose={closeForm}>
      <FormBody form={form} state={state} />
    </Dialog>
  );
}
