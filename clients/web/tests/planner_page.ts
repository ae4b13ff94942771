// Opens the planner page in Chromium, and works it as a planner would.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { reportInPageWords } from '../source/planner/wording.ts';
import { folder, setting, wsfcsim } from './lab_page.ts';

/** What is left of a laptop's screen at a scale of 150 %. */
export const SMALL_LAPTOP = { width: 1280, height: 590 };

export function writePlanner(): string {
  wsfcsim('whatif', '--page', 'planner.html');
  return pathToFileURL(join(folder, 'planner.html')).href;
}

export function writeInput(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return name;
}

/** Packs rows as the sheets of a workbook. `hidden` has the first cells of the rows to hide. */
export function writeWorkbook(
  name: string,
  sheets: Record<string, (string | number)[][]>,
  hidden: unknown[] = [],
): string {
  const parts = join(folder, `${name}.parts`);
  const cell = (value: string | number) =>
    typeof value === 'number'
      ? `<c><v>${value}</v></c>`
      : `<c t="inlineStr"><is><t>${value.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</t></is></c>`;
  const row = (cells: (string | number)[]) =>
    `<row${hidden.includes(cells[0]) ? ' hidden="1"' : ''}>${cells.map(cell).join('')}</row>`;
  const schema = 'http://schemas.openxmlformats.org';
  const relations = `${schema}/officeDocument/2006/relationships`;
  const relation = (id: string, type: string, target: string) =>
    `<Relationship Id="${id}" Type="${relations}/${type}" Target="${target}"/>`;
  const list = (items: string[]) =>
    `<Relationships xmlns="${schema}/package/2006/relationships">${items.join('')}</Relationships>`;
  const names = Object.keys(sheets);
  const files: Record<string, string> = {
    '_rels/.rels': list([relation('book', 'officeDocument', 'xl/workbook.xml')]),
    'xl/_rels/workbook.xml.rels': list(names.map((sheet) => relation(sheet, 'worksheet', `${sheet}.xml`))),
    'xl/workbook.xml':
      `<workbook xmlns="${schema}/spreadsheetml/2006/main" xmlns:r="${relations}"><sheets>` +
      `${names.map((sheet) => `<sheet name="${sheet}" r:id="${sheet}"/>`).join('')}</sheets></workbook>`,
  };
  for (const [sheet, rows] of Object.entries(sheets))
    files[`xl/${sheet}.xml`] =
      `<worksheet xmlns="${schema}/spreadsheetml/2006/main"><sheetData>` +
      `${rows.map(row).join('')}</sheetData></worksheet>`;
  for (const [path, xml] of Object.entries(files)) {
    mkdirSync(join(parts, path, '..'), { recursive: true });
    writeFileSync(join(parts, path), xml);
  }
  execFileSync('cmake', ['-E', 'tar', 'cf', join(folder, name), '--format=zip', ...Object.keys(files)], {
    cwd: parts,
  });
  return name;
}

/** Runs `wsfcsim whatif`, which may fail. */
export function whatif(...words: string[]): { stdout: string; stderr: string } {
  return spawnSync(setting('WSFCSIM'), ['whatif', ...words], { encoding: 'utf8', cwd: folder });
}

/** The report of the command line, in the words of the page, without the date and the command. */
export function commandReport(...words: string[]): string {
  whatif(...words, '--all', '--out', 'results');
  return reportInPageWords(comparable(join(folder, 'results', 'report.html')));
}

export function comparable(path: string): string {
  return readFileSync(path, 'utf8')
    .replace(/<dd>\d{4}-\d\d-\d\d<\/dd>/, '')
    .replace(/<summary>(Command|Entries in the planner page)<[^]*?<\/pre>/, '');
}

export class PlannerPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  async click(name: string): Promise<void> {
    await this.page.getByRole('button', { name, exact: true }).click();
  }

  /** Chooses files in place of the present ones. */
  async choose(...names: string[]): Promise<void> {
    const remove = this.page.locator('.files .heading').getByRole('button', { name: /^Remove / });
    while ((await remove.count()) > 0) await remove.first().click();
    await this.page.locator('main input[type=file]').setInputFiles(names.map((name) => join(folder, name)));
  }

  async drop(...names: string[]): Promise<void> {
    await this.page.evaluate(
      (dropped) => {
        const dataTransfer = new DataTransfer();
        for (const { name, bytes, lastModified } of dropped)
          dataTransfer.items.add(new File([new Uint8Array(bytes)], name, { lastModified }));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
      },
      names.map((name) => ({
        name: basename(name),
        bytes: [...readFileSync(join(folder, name))],
        lastModified: statSync(join(folder, name)).mtimeMs,
      })),
    );
  }

  /** Its entry in "What was read". */
  file(name: string): Locator {
    return this.page.getByRole('listitem', { name, exact: true });
  }

  /** Selects an entry in the list of a column, or in the list "The rows are" of the file's first table. */
  async assign(file: string, list: string, meaning: string): Promise<void> {
    await this.finished();
    const field = this.page.locator('label', { hasText: new RegExp(`^${list}`) });
    const table = this.file(file).locator('.table details', { has: field }).first();
    if ((await table.getAttribute('open')) === null) await table.locator('summary').click();
    await table.locator(field).locator('select').selectOption({ label: meaning });
  }

  async enter(label: string, value: string): Promise<void> {
    const field = this.page.getByLabel(label);
    if (!(await field.isVisible()))
      await this.page.locator('form details', { has: field }).locator('summary').click();
    await field.fill(value);
    await field.press('Enter');
  }

  async finished(): Promise<void> {
    await this.page
      .locator('main[aria-busy=false] :is(.report, [role=alert], .question)')
      .first()
      .waitFor({ timeout: 300_000 });
  }

  /** The text of the box at the top, or '' if it has no question. */
  async question(): Promise<string> {
    await this.finished();
    return (await this.page.locator('.question').allInnerTexts()).join('');
  }

  /** Clicks the first such button of that question. */
  async answer(name: string | RegExp): Promise<void> {
    assert.notEqual(await this.question(), '');
    await this.page.locator('.question').getByRole('button', { name, exact: true }).first().click();
  }

  async failure(): Promise<string> {
    await this.finished();
    return (await this.page.locator('#failure, .error').allTextContents()).join('\n');
  }

  /** The summary's row about the loss of a host: its mark, the question and the answer, a line each. */
  async verdict(): Promise<string> {
    await this.finished();
    return this.page.locator('.summary li').first().innerText();
  }

  async report(): Promise<string> {
    await this.finished();
    const reports = await this.page.locator('.report').allInnerTexts();
    return reports.join('');
  }
}
