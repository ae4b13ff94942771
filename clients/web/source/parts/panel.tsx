// A panel with its buttons, and the bar that opens closed panels again.
import { signal } from '@preact/signals';
import type { ComponentChildren, JSX, TargetedKeyboardEvent } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { closePanel, enlarged, focusSoon, isOpen, isShown, showPanel } from '../state/panels.ts';
import { Icon } from './icon.tsx';

interface PanelProps {
  /** Also its class. */
  id: string;
  title: string;
  /** Shown beside the title. */
  tools?: ComponentChildren;
  children: ComponentChildren;
}

/** The titles of the panels that have something to show, open or not. */
const titles = signal<[id: string, title: string][]>([]);

export function Panel({ id, title, tools, children }: PanelProps): JSX.Element | null {
  useLayoutEffect(() => {
    titles.value = [...titles.peek(), [id, title]];
    return () => {
      titles.value = titles.peek().filter(([other]) => other !== id);
      if (enlarged.peek() === id) enlarged.value = undefined;
    };
  }, [id, title]);
  if (!isShown(id)) return null;

  const isEnlarged = enlarged.value === id;
  const resize = (): void => {
    enlarged.value = isEnlarged ? undefined : id;
  };
  const close = (): void => {
    closePanel(id);
    focusSoon(`open-${id}`);
  };
  const onKeyDown = (event: TargetedKeyboardEvent<HTMLElement>): void => {
    // AltGr arrives as Ctrl+Alt, and types characters.
    const action = event.altKey && !event.ctrlKey && { m: resize, w: close }[event.key.toLowerCase()];
    if (!action) return;
    event.preventDefault();
    action();
  };
  return (
    <section class={`panel ${id}`} aria-labelledby={`${id}-title`} onKeyDown={onKeyDown}>
      <div class="panel-head">
        <h2 id={`${id}-title`}>{title}</h2>
        {tools}
        <span class="panel-buttons">
          <button
            class="plain"
            aria-label={`Enlarge ${title}`}
            aria-pressed={isEnlarged}
            title={isEnlarged ? 'Restore (Alt+M)' : 'Enlarge (Alt+M)'}
            onClick={resize}
          >
            <Icon name={isEnlarged ? 'shrink' : 'enlarge'} />
          </button>
          <button
            id={`close-${id}`}
            class="plain"
            aria-label={`Hide ${title}`}
            title="Hide (Alt+W)"
            onClick={close}
          >
            <Icon name="close" />
          </button>
        </span>
      </div>
      {children}
    </section>
  );
}

export function ClosedPanels(): JSX.Element | null {
  const closed = titles.value.filter(([id]) => !isOpen(id));
  if (closed.length === 0) return null;
  const open = (id: string): void => {
    showPanel(id);
    focusSoon(`close-${id}`);
  };
  return (
    <nav class="closed-panels" aria-label="Hidden panels">
      {closed.map(([id, title]) => (
        <button key={id} id={`open-${id}`} aria-label={`Show ${title}`} onClick={() => open(id)}>
          {title}
        </button>
      ))}
    </nav>
  );
}

/** An area that scrolls. It takes the focus so that the keyboard can scroll it. */
export function Scroller({ label, children }: { label: string; children: ComponentChildren }): JSX.Element {
  return (
    <div class="scroller" role="group" aria-label={label} tabIndex={0}>
      {children}
    </div>
  );
}
