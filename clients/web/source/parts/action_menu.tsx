// The menu of an object's actions and faults. Each entry shows the command that it runs, or opens a dialog.
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Action, DialogEntry, ObjectName } from '../snapshot.ts';
import { openForm } from '../state/open_form.ts';
import { frame, onlyWatches, refresh, select } from '../state/picture.ts';
import { run } from '../state/session.ts';
import { Icon } from './icon.tsx';

const MARGIN = 6;
const SUBMENU_WIDTH_MIN = 150;
/** As MenuShowDelay of Windows. The pointer crosses other entries on its way to a submenu. */
const SUBMENU_DELAY_MS = 400;

/** The menu opens beside this rectangle. */
type Anchor = Pick<DOMRect, 'left' | 'right' | 'top'>;

export type MenuEntry = Action | (DialogEntry & { fault?: never });

interface Item {
  label: string;
  fault: boolean;
  /** One action, or those of a submenu. */
  actions: MenuEntry[];
}

// The actions are those of the moment of opening, so that no entry changes under the pointer.
const menu = signal<
  { title: string; actions: MenuEntry[]; anchor: Anchor; opener: Element | null } | undefined
>(undefined);

export function openMenu(title: string, actions: MenuEntry[], anchor: Anchor): void {
  if (actions.length > 0 && !onlyWatches.value)
    menu.value = { title, actions, anchor, opener: document.activeElement };
}

/** Selects the object and opens its menu at the pointer, or at the element for a key. */
export function openContextMenu(object: ObjectName, event: Event, element: Element): void {
  event.preventDefault();
  event.stopPropagation();
  const box = element.getBoundingClientRect();
  const byPointer = event instanceof MouseEvent && event.clientX + event.clientY > 0;
  const [x, y] = byPointer ? [event.clientX, event.clientY] : [box.left, box.bottom];
  select(object);
  void refresh().then(() => {
    const inspection = frame.value?.inspection;
    if (inspection?.name === object.name)
      openMenu(object.name, [...inspection.actions, ...inspection.dialogs], { left: x, right: x, top: y });
  });
}

function close(): void {
  const opener = menu.value?.opener;
  menu.value = undefined;
  if (opener instanceof HTMLElement) opener.focus();
}

function singleItem(action: MenuEntry): Item {
  return {
    label: 'form' in action ? `${action.label}…` : action.label,
    fault: action.fault === true,
    actions: [action],
  };
}

/** Actions first, then faults. Those without a menu name are entries of the first level. */
function topItems(actions: MenuEntry[]): Item[] {
  const items: Item[] = [];
  for (const action of [...actions].sort((a, b) => Number(a.fault ?? 0) - Number(b.fault ?? 0))) {
    const single = singleItem(action);
    const group = items.find((item) => item.actions[0]?.menu === action.menu && item.fault === single.fault);
    if (action.menu === '' || group === undefined) items.push(single);
    else Object.assign(group, { label: action.menu }).actions.push(action);
  }
  return items;
}

/** The width that a menu can have without covering the anchor. */
function widthBeside(anchor: Anchor): number {
  return Math.max(anchor.left, innerWidth - anchor.right) - MARGIN;
}

function place(element: HTMLElement, anchor: Anchor): void {
  const free = Math.floor(widthBeside(anchor));
  const isSubmenu = anchor.right > anchor.left;
  if (isSubmenu && free >= SUBMENU_WIDTH_MIN && element.getBoundingClientRect().width > free)
    Object.assign(element.style, { minWidth: '0', width: `${free}px` });
  const { width, height } = element.getBoundingClientRect();
  const left = anchor.right + width + MARGIN <= innerWidth ? anchor.right : anchor.left - width;
  element.style.left = `${Math.max(MARGIN, left)}px`;
  element.style.top = `${Math.max(MARGIN, Math.min(anchor.top, innerHeight - height - MARGIN))}px`;
}

function moveFocus(list: HTMLElement, key: string): boolean {
  const buttons = [...list.querySelectorAll<HTMLElement>('[role=menuitem]')];
  const at = buttons.findIndex((button) => button === document.activeElement);
  const to = { ArrowDown: (at + 1) % buttons.length, ArrowUp: Math.max(at, 0) - 1, Home: 0, End: -1 }[key];
  if (to !== undefined) buttons.at(to)?.focus();
  return to !== undefined;
}

interface ListProps {
  label: string;
  items: Item[];
  anchor: Anchor;
  takesFocus: boolean;
  onBack: () => void;
}

function ItemText({ item }: { item: Item }): JSX.Element {
  const action = item.actions.length === 1 ? item.actions[0] : undefined;
  return (
    <>
      <span class="menu-label">
        {item.fault && <Icon name="fault" label="Simulated hardware:" />}
        {item.label}
        {action === undefined && <Icon name="right" />}
      </span>
      {action !== undefined && 'line' in action && <code>{action.line}</code>}
    </>
  );
}

function List({ label, items, anchor, takesFocus, onBack }: ListProps): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  const [sub, setSub] = useState<{ at: number; button: HTMLElement; takesFocus: boolean } | undefined>();
  useLayoutEffect(() => {
    if (list.current === null) return;
    place(list.current, anchor);
    if (takesFocus) moveFocus(list.current, 'Home');
  }, [takesFocus]);

  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  const stopTimer = (): void => clearTimeout(timer.current);
  useLayoutEffect(() => stopTimer, []);

  // A submenu that opened under the pointer or a finger would receive the click that is meant for its entry.
  const pointAt = (at: number, button: HTMLElement): void => {
    const opens =
      (items[at]?.actions.length ?? 0) > 1 &&
      widthBeside(button.getBoundingClientRect()) >= SUBMENU_WIDTH_MIN;
    const show = (): void => setSub(opens ? { at, button, takesFocus: false } : undefined);
    stopTimer();
    button.focus();
    if (sub === undefined) show();
    else if (sub.at !== at) timer.current = setTimeout(show, SUBMENU_DELAY_MS);
  };
  const choose = (at: number, button: HTMLElement): void => {
    stopTimer();
    const [action, ...more] = items[at]?.actions ?? [];
    if (more.length > 0) setSub({ at, button, takesFocus: true });
    else if (action !== undefined) {
      close();
      void ('form' in action ? openForm(action.form) : run(action.line));
    }
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const target = event.target as HTMLElement;
    stopTimer();
    if (event.key === 'Escape' || event.key === 'ArrowLeft') onBack();
    else if (event.key === 'Tab') close();
    else if (event.key === 'ArrowRight' && target.ariaHasPopup === 'menu') target.click();
    else if (list.current === null || !moveFocus(list.current, event.key)) return;
    event.preventDefault();
  };
  const subItem = sub && items[sub.at];
  return (
    <>
      <div class="menu" role="menu" aria-label={label} ref={list} onKeyDown={onKeyDown}>
        {items.map((item, at) => (
          <button
            key={at}
            role="menuitem"
            class={at > 0 && item.fault !== items[at - 1]?.fault ? 'menu-section' : undefined}
            aria-haspopup={item.actions.length > 1 ? 'menu' : undefined}
            aria-expanded={item.actions.length > 1 ? sub?.at === at : undefined}
            onClick={(event) => choose(at, event.currentTarget)}
            onPointerMove={(event) => event.pointerType === 'mouse' && pointAt(at, event.currentTarget)}
            onPointerLeave={stopTimer}
          >
            <ItemText item={item} />
          </button>
        ))}
      </div>
      {sub && subItem && (
        <List
          key={sub.at}
          label={subItem.label}
          items={subItem.actions.map(singleItem)}
          anchor={sub.button.getBoundingClientRect()}
          takesFocus={sub.takesFocus}
          onBack={() => {
            sub.button.focus();
            setSub(undefined);
          }}
        />
      )}
    </>
  );
}

export function ActionMenu(): JSX.Element | null {
  if (menu.value === undefined) return null;
  const { title, actions, anchor } = menu.value;
  const closeOutside = (event: Event): void => {
    event.preventDefault();
    if (event.target === event.currentTarget && event.type === 'pointerdown') close();
  };
  return (
    <div class="menu-layer" onPointerDown={closeOutside} onContextMenu={closeOutside}>
      <List label={title} items={topItems(actions)} anchor={anchor} takesFocus onBack={close} />
    </div>
  );
}
