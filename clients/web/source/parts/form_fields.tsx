// The controls for the fields of a form.
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Field, Option } from '../snapshot.ts';
import { giveValues } from '../state/open_form.ts';
import { Icon } from './icon.tsx';

/** Longer texts make no valid command, and would not fit into the address of a request to a server. */
const TEXT_LENGTH_MAX = 1000;

interface ControlProps {
  field: Field;
  values: string[];
  /** The attributes that connect a control with its help and its problem. */
  described: { 'aria-describedby': string; 'aria-invalid': boolean };
}

function Labelled({ field, children }: { field: Field; children: ComponentChildren }): JSX.Element {
  return (
    <div class="labelled">
      <label for={`field-${field.key}`}>{field.label}</label>
      {children}
    </div>
  );
}

function Text({ field, values, described }: ControlProps): JSX.Element {
  return (
    <Labelled field={field}>
      <input
        id={`field-${field.key}`}
        inputMode={field.kind === 'number' ? 'numeric' : 'text'}
        autocomplete="off"
        spellcheck={false}
        maxLength={TEXT_LENGTH_MAX}
        value={values[0] ?? ''}
        onInput={(event) => giveValues(field.key, [event.currentTarget.value])}
        {...described}
      />
    </Labelled>
  );
}

function Texts({ field, values, described }: ControlProps): JSX.Element {
  return (
    <Labelled field={field}>
      <textarea
        id={`field-${field.key}`}
        rows={3}
        spellcheck={false}
        maxLength={TEXT_LENGTH_MAX}
        value={values.join('\n')}
        onInput={(event) => giveValues(field.key, event.currentTarget.value.split('\n'))}
        {...described}
      />
    </Labelled>
  );
}

function Choice({ field, values, described }: ControlProps): JSX.Element {
  const isOffered = field.options.some(({ value }) => value === values[0]);
  return (
    <Labelled field={field}>
      <select
        id={`field-${field.key}`}
        value={isOffered ? values[0] : field.values[0]}
        onChange={(event) => giveValues(field.key, [event.currentTarget.value])}
        {...described}
      >
        {field.options.map(({ value, label }) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </Labelled>
  );
}

function Flag({ field, values, described }: ControlProps): JSX.Element {
  return (
    <label class="check-box">
      <input
        type="checkbox"
        checked={values[0] === '1'}
        onChange={(event) => giveValues(field.key, [event.currentTarget.checked ? '1' : '0'])}
        {...described}
      />
      {field.label}
    </label>
  );
}

/** Selecting an option does not move it, so that no row changes under the pointer. */
function List({ field, values, described }: ControlProps): JSX.Element {
  const [order, setOrder] = useState<string[]>([]);
  const pressed = useRef<HTMLElement | undefined>(undefined);
  useLayoutEffect(() => pressed.current?.focus(), [order]); // a row that is moved loses the focus
  const placeOf = ({ value }: Option): number =>
    order.includes(value) ? order.indexOf(value) : order.length;
  const rows = [...field.options].sort((a, b) => placeOf(a) - placeOf(b));
  const give = (shown: Option[], selected: string[]): void => {
    const all = shown.map(({ value }) => value);
    if (field.kind === 'order') setOrder(all);
    giveValues(
      field.key,
      all.filter((value) => selected.includes(value)),
    );
  };
  const toggle = (value: string, checked: boolean): void => {
    pressed.current = undefined;
    give(rows, checked ? [...values, value] : values.filter((other) => other !== value));
  };
  const mover = (at: number, direction: 'up' | 'down'): JSX.Element => {
    const to = direction === 'up' ? at - 1 : at + 1;
    const move = (button: HTMLElement): void => {
      const moved = [...rows];
      moved.splice(to, 0, ...moved.splice(at, 1));
      pressed.current = button;
      give(moved, values);
    };
    return (
      <button
        type="button"
        class={`plain move-${direction}`}
        aria-label={`Move ${rows[at]?.label ?? ''} ${direction}`}
        aria-disabled={rows[to] === undefined}
        onClick={(event) => rows[to] && move(event.currentTarget)}
      >
        <Icon name="down" />
      </button>
    );
  };
  return (
    <fieldset aria-describedby={described['aria-describedby']}>
      <legend>{field.label}</legend>
      <ul class={`options options-${field.kind}`}>
        {rows.map(({ value, label }, at) => (
          <li key={value}>
            <label class="check-box">
              <input
                type="checkbox"
                aria-invalid={described['aria-invalid']}
                checked={values.includes(value)}
                onChange={(event) => toggle(value, event.currentTarget.checked)}
              />
              {label}
            </label>
            {field.kind === 'order' && mover(at, 'up')}
            {field.kind === 'order' && mover(at, 'down')}
          </li>
        ))}
      </ul>
    </fieldset>
  );
}

const controls = {
  text: Text,
  number: Text,
  texts: Texts,
  choice: Choice,
  flag: Flag,
  list: List,
  order: List,
};

interface FormFieldProps {
  field: Field;
  /** The user's values. The simulator's answer to them may still be on its way. */
  given: string[] | undefined;
  showsProblem: boolean;
}

export function FormField({ field, given, showsProblem }: FormFieldProps): JSX.Element {
  const Control = controls[field.kind];
  const problem = showsProblem ? field.problem : undefined;
  const described = { 'aria-describedby': `about-${field.key}`, 'aria-invalid': problem !== undefined };
  return (
    <div class={`form-field form-${field.kind}`}>
      <Control field={field} values={given ?? field.values} described={described} />
      <div id={`about-${field.key}`} class="about">
        {problem !== undefined && <p class="form-problem">{problem}</p>}
        {field.help !== undefined && <p class="summary">{field.help}</p>}
      </div>
    </div>
  );
}
