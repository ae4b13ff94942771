// The form for hosts, growth, limits and storage.
import { completed, type Field, FIELD_GROUPS, FIELDS, optionsOf } from './fields.ts';
import type { Option } from './job.ts';
import { failure, formVersion, setOptions } from './plan.ts';

function Input({ field }: { field: Field }) {
  const { option, label, example, hint, choices, isList } = field;
  const problem = failure.value?.option === option ? failure.value.text : undefined;
  const name = <span>{label}</span>;
  if (choices !== undefined)
    return (
      <label class="field list">
        {name}
        <select name={option}>
          {Object.entries(choices).map(([value, text]) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </select>
      </label>
    );
  if (example === undefined)
    return (
      <label class="choice">
        <input type="checkbox" name={option} />
        {name}
      </label>
    );
  return (
    <label class={isList ? 'field list' : 'field'}>
      {name}
      <input
        name={option}
        placeholder={hint ?? `e.g. ${example}`}
        aria-invalid={problem !== undefined}
        aria-describedby={problem === undefined ? undefined : 'failure'}
        autocomplete="off"
        spellcheck={false}
      />
    </label>
  );
}

function submit(event: SubmitEvent): void {
  const form = event.currentTarget as HTMLFormElement;
  event.preventDefault();
  for (const field of FIELDS.filter(({ example }) => example !== undefined)) {
    const input = form.elements.namedItem(field.option) as HTMLInputElement;
    input.value = completed(field, input.value);
  }
  setOptions(([...new FormData(form)] as Option[]).flatMap(optionsOf));
}

export function Form() {
  const version = formVersion.value;
  return (
    <form
      key={version}
      aria-label="Options"
      onSubmit={submit}
      onChange={(event) => {
        // Chromium also reports a change when it removes a field that was being edited.
        if (version === formVersion.peek()) event.currentTarget.requestSubmit();
      }}
    >
      {FIELD_GROUPS.map(({ title, open, fields }) => (
        <details key={title} open={open}>
          <summary>{title}</summary>
          {fields.map((field) => (
            <Input key={field.option} field={field} />
          ))}
        </details>
      ))}
      <p class="hint">The report follows when you press Enter or leave a field.</p>
    </form>
  );
}
