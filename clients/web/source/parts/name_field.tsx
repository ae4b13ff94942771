import type { Signal } from '@preact/signals';
import type { JSX } from 'preact';

interface NameFieldProps {
  label: string;
  name: Signal<string>;
  optional?: boolean;
  autofocus?: boolean;
}

/** A trainee's name. The browser must not suggest that of another trainee. */
export function NameField({ label, name, optional = false, autofocus = true }: NameFieldProps): JSX.Element {
  return (
    <label class="field">
      {label}
      <input
        autofocus={autofocus}
        required={!optional}
        autocomplete="off"
        pattern=".*\S.*"
        maxLength={60}
        value={name}
        onInput={(event) => (name.value = event.currentTarget.value)}
      />
    </label>
  );
}
