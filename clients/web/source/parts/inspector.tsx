// The properties of the selected object, and the buttons of its menus.
import type { JSX, TargetedMouseEvent } from 'preact';
import type { Inspection, Property } from '../snapshot.ts';
import { openForm } from '../state/open_form.ts';
import { onlyWatches } from '../state/picture.ts';
import { type MenuEntry, openMenu } from './action_menu.tsx';
import { Icon, StatusText } from './icon.tsx';
import { Panel, Scroller } from './panel.tsx';

export function MenuButton({ label, actions }: { label: string; actions: MenuEntry[] }): JSX.Element {
  const show = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    const box = currentTarget.getBoundingClientRect();
    // A submenu with the button's own name would only repeat it.
    const entries = actions.map((action) => (action.menu === label ? { ...action, menu: '' } : action));
    openMenu(label, entries, { left: box.right, right: box.left, top: box.bottom + 2 });
  };
  return (
    <button aria-haspopup="menu" disabled={actions.length === 0 || onlyWatches.value} onClick={show}>
      {label}
      <Icon name="down" />
    </button>
  );
}

function PropertyRow({ property: { name, value, edit, form } }: { property: Property }): JSX.Element {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        <span>{value}</span>
        {form !== undefined && !onlyWatches.value && (
          <button
            class="plain"
            aria-label={`Change ${name}`}
            aria-haspopup="dialog"
            title={edit}
            onClick={() => void openForm(form)}
          >
            <Icon name="edit" />
          </button>
        )}
      </dd>
    </div>
  );
}

export function Inspector({ inspection }: { inspection: Inspection }): JSX.Element {
  const { kind, name, type, status, explanation, sections, actions, dialogs } = inspection;
  return (
    <Panel id="inspector" title="Properties" tools={<span class="summary">{type}</span>}>
      <div class="inspected">
        <h3>
          <Icon name={kind} />
          <span class="object-name" title={name}>
            {name}
          </span>
        </h3>
        <StatusText status={status} />
        <div class="button-row">
          <MenuButton label="Actions" actions={[...actions.filter((action) => !action.fault), ...dialogs]} />
          <MenuButton label="Faults" actions={actions.filter((action) => action.fault)} />
        </div>
      </div>
      <Scroller key={`${kind}:${name}`} label={`Properties of ${name}`}>
        {explanation !== undefined && <p class={`diagnosis tone-${explanation.tone}`}>{explanation.text}</p>}
        {sections.map((section) => (
          <div class="properties" key={section.title}>
            <h4>{section.title}</h4>
            <dl>
              {section.properties.map((property, at) => (
                <PropertyRow key={at} property={property} />
              ))}
            </dl>
          </div>
        ))}
      </Scroller>
    </Panel>
  );
}
