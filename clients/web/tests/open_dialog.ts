// Works the dialogs that configure a cluster.
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { assertAccessible, assertTidy } from './appearance.ts';
import type { LabPage } from './lab_page.ts';

export const LOW = { width: 1280, height: 590 };

export class OpenDialog {
  readonly element: Locator;
  readonly lab: LabPage;

  constructor(lab: LabPage) {
    this.lab = lab;
    this.element = lab.page.getByRole('dialog');
  }

  field(label: string | RegExp): Locator {
    return this.element.getByLabel(label, { exact: true });
  }

  /** Waits until the dialog shows exactly these commands. */
  async shows(...lines: string[]): Promise<void> {
    await this.lab.page.waitForFunction(
      (wanted) =>
        [...document.querySelectorAll('.form-commands code')].map((line) => line.textContent).join('\n') ===
        wanted,
      lines.join('\n'),
    );
  }

  async press(button: string): Promise<void> {
    await this.element.getByRole('button', { name: button, exact: true }).click();
  }

  async closeWith(button: string): Promise<void> {
    await this.press(button);
    await this.element.waitFor({ state: 'detached' });
  }

  async examine(picture: string): Promise<void> {
    await takePicture(this.lab, picture);
    await assertTidy(this.lab.page);
    await assertAccessible(this.lab.page);
  }
}

/** Does nothing unless PICTURES names a folder. */
export async function takePicture(lab: LabPage, name: string): Promise<void> {
  if (process.env.PICTURES !== undefined)
    await lab.page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) });
}

/** Right-clicks an object, and follows the entries of its menu to a dialog. */
export async function openDialog(lab: LabPage, object: Locator, ...entries: string[]): Promise<OpenDialog> {
  await object.click({ button: 'right' });
  for (const [depth, name] of entries.entries())
    await lab.page.getByRole('menu').nth(depth).getByRole('menuitem', { name, exact: true }).click();
  const dialog = new OpenDialog(lab);
  await dialog.element.waitFor();
  return dialog;
}

export function clusterButton(lab: LabPage, name: string): Locator {
  return lab.panel('Nodes').getByRole('button', { name, exact: true });
}
