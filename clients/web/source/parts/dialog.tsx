import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { dialog } from '../state/session.ts';
import { Icon } from './icon.tsx';

export function closeDialog(): void {
  dialog.value = undefined;
}

interface DialogProps {
  title: string;
  wide?: boolean;
  /** With null, the user must choose one of the buttons. */
  onClose?: (() => void) | null;
  children: ComponentChildren;
}

export function Dialog({ title, wide = false, onClose = closeDialog, children }: DialogProps): JSX.Element {
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const shown = element.current;
    shown?.showModal();
    return () => shown?.close(); // gives the focus back
  }, []);
  const reopen = (): void => {
    if (onClose === null && element.current?.isConnected === true) element.current.showModal();
  };
  return (
    <dialog
      class={wide ? 'wide' : undefined}
      aria-labelledby="dialog-title"
      ref={element}
      onCancel={onClose ?? undefined}
      onClose={reopen}
    >
      <div class="dialog-head">
        <h2 id="dialog-title">{title}</h2>
        {onClose !== null && (
          <button class="plain" aria-label="Close" onClick={onClose}>
            <Icon name="close" />
          </button>
        )}
      </div>
      <div class="dialog-body">{children}</div>
    </dialog>
  );
}
