import type { ComponentChildren, JSX } from 'preact';
import type { ObjectName } from '../snapshot.ts';
import { keyOf, select, selection } from '../state/picture.ts';
import { openContextMenu } from './action_menu.tsx';

/** An object's name. A click selects the object, and a right-click opens its menu. */
export function ObjectButton({
  object,
  children,
}: {
  object: ObjectName;
  children?: ComponentChildren;
}): JSX.Element {
  return (
    <button
      class="object"
      title={object.name}
      aria-pressed={selection.value !== undefined && keyOf(selection.value) === keyOf(object)}
      onClick={() => select(object)}
      onContextMenu={(event) => openContextMenu(object, event, event.currentTarget)}
    >
      {children}
      <span class="object-name">{object.name}</span>
    </button>
  );
}
