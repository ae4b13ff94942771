// Opens the lab page in Chromium, and works it as a trainee would.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type BrowserContextOptions, chromium, type Locator, type Page } from 'playwright-core';

export const LAPTOP = { width: 1366, height: 768 };
export const DESKTOP = { width: 1920, height: 1080 };

export function setting(name: string): string {
  return process.env[name] ?? assert.fail(`${name} is not set; tests/web/page.sh sets it`);
}

export const folder = mkdtempSync(join(tmpdir(), 'wsfcsim-page-'));
process.on('exit', () => {
  rmSync(folder, { recursive: true, force: true });
});

export function wsfcsim(...words: string[]): string {
  return execFileSync(setting('WSFCSIM'), words, { encoding: 'utf8', cwd: folder });
}

/** Returns the URL of a new page with these labs and scenarios, or with the course. */
export function writePage(name: string, ...sources: string[]): string {
  wsfcsim('lab', 'page', ...sources, '--out', name);
  return pathToFileURL(join(folder, name)).href;
}

/** The output of `lab grade`, whose exit code is 1 if a lab is not solved. */
export function gradesOf(...words: string[]): string {
  return spawnSync(setting('WSFCSIM'), ['lab', 'grade', ...words], { encoding: 'utf8', cwd: folder }).stdout;
}

/**
 * Returns the address of a web server with the pages in `folder`. They share one storage, as local files do.
 * Chromium at times gives a local file a separate one, which a test with many tabs would meet.
 */
export async function servePages(): Promise<string> {
  const server = createServer(({ url = '' }, response) => {
    response.writeHead(200, { 'Content-Type': 'text/html', 'Cache-Control': 'no-store' });
    response.end(url.endsWith('.html') ? readFileSync(join(folder, basename(url))) : '');
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

export class LabPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  panel(title: string): Locator {
    return this.page.getByRole('region', { name: title, exact: true });
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  node(name: string): Locator {
    return this.page.getByRole('group', { name: `Node ${name}`, exact: true });
  }

  /** The tile of a role, once it is on this node. */
  tile(node: string, role: string): Locator {
    return this.node(node).locator(`[data-key=${JSON.stringify(`role:${role}`)}]`);
  }

  async loaded(): Promise<void> {
    await this.page.locator('main[aria-busy=false] .panels').waitFor();
  }

  /** Opens an address as the trainee whose work the browser has. */
  async arrive(url?: string): Promise<void> {
    if (url !== undefined) await this.page.goto(url);
    const yes = this.button('Yes, continue my work');
    await yes.or(this.page.locator('main[aria-busy=false]:not(.covered) .panels')).waitFor();
    if (await yes.isVisible()) await yes.click();
    await this.loaded();
  }

  /** Answers the first question of an examination. */
  async sitExam(trainee: string): Promise<void> {
    await this.page.getByLabel('Your name').fill(trainee);
    await this.button('Go to the examination').click();
    await this.loaded();
  }

  async newTab(url: string): Promise<LabPage> {
    const tab = new LabPage(await this.page.context().newPage());
    await tab.arrive(url);
    return tab;
  }

  async restart(): Promise<void> {
    await this.button('Restart').click();
    await this.page.getByRole('dialog').getByRole('button', { name: 'Restart' }).click();
    await this.loaded();
  }

  /** Fills in a name. If the work has another one, the trainee says that this is a correction. */
  async giveName(trainee: string): Promise<void> {
    await this.page.getByLabel('Your name').fill(trainee);
    await this.page.evaluate(() => new Promise(requestAnimationFrame));
    const correction = this.page.getByLabel('only correct my name');
    if (await correction.isVisible()) await correction.check();
  }

  /** The first step of the dialog "Begin as a new trainee". Returns the path of the file. */
  async saveWorkOf(last: string): Promise<string> {
    await this.page.getByLabel('Name of the last trainee').fill(last);
    await this.page.evaluate(() => new Promise(requestAnimationFrame));
    const correction = this.page.getByLabel(`${last} did this work, and not`);
    if (await correction.isVisible()) await correction.check();
    return this.download(() => this.button('Save the work').click());
  }

  /** Its second step. */
  async confirmArrival(): Promise<void> {
    await Promise.all([this.page.waitForEvent('load'), this.button(/^The file has arrived/).click()]);
    await this.loaded();
  }

  /** Waits until no command waits and time stands. */
  async settled(): Promise<void> {
    await this.page.locator('.entry-waiting').waitFor({ state: 'detached' });
    await this.page.getByRole('img', { name: 'Time stands' }).waitFor();
  }

  /** After a submission, the trainee says that the work is still theirs. */
  async open(title: string | RegExp): Promise<void> {
    await this.loaded();
    if (!(await this.page.getByRole('dialog').isVisible())) await this.button('Course').click();
    await this.page.locator('.modules').getByRole('button', { name: title }).click();
    await this.arrive();
  }

  /** The test drives the clock, so that it cannot miss a short state. */
  async stepUntil(sight: Locator): Promise<void> {
    for (let steps = 0; !(await sight.isVisible()); steps++) {
      assert.ok(steps < 200, 'the state was never shown');
      const time = await this.page.getByRole('timer').innerText();
      await this.button('Step').click();
      // Two events can be less than the shown tenth of a second apart.
      await this.page
        .getByRole('timer')
        .filter({ hasNotText: time })
        .waitFor({ timeout: 1000 })
        .catch(() => undefined);
    }
  }

  async setSpeed(speed: number): Promise<void> {
    await this.page.getByLabel('Speed').selectOption(String(speed));
  }

  async send(line: string): Promise<void> {
    await this.page.getByLabel('Command', { exact: true }).fill(line);
    await this.page.keyboard.press('Enter');
  }

  /** Types a command and returns its output. */
  async run(line: string): Promise<string> {
    const count = await this.page.locator('.entry').count();
    await this.send(line);
    const entry = this.page.locator('.entry').nth(count).and(this.page.locator(':not(.entry-waiting)'));
    await entry.waitFor();
    return (await entry.locator('pre').allTextContents()).join('\n');
  }

  /** Right-clicks an object and follows the entries of its menu. Returns the command that was shown. */
  async choose(object: Locator, ...entries: (string | RegExp)[]): Promise<string> {
    await object.click({ button: 'right' });
    return this.follow(...entries);
  }

  /** The same for a menu that is open. */
  async follow(...entries: (string | RegExp)[]): Promise<string> {
    const count = await this.page.locator('.entry').count();
    let command = '';
    for (const [depth, name] of entries.entries()) {
      const entry = this.page.getByRole('menu').nth(depth).getByRole('menuitem', { name }).first();
      if (depth === entries.length - 1) command = await entry.locator('code').innerText();
      await entry.click();
    }
    await this.page.locator('.entry').nth(count).and(this.page.locator(':not(.entry-waiting)')).waitFor();
    return command;
  }

  /** Returns the path of the file that `action` downloads. */
  async download(action: () => Promise<unknown>, into = folder): Promise<string> {
    const [download] = await Promise.all([this.page.waitForEvent('download'), action()]);
    const path = join(into, download.suggestedFilename());
    await download.saveAs(path);
    return path;
  }

  async submit(trainee: string, into = folder): Promise<string> {
    await this.button('Submit').click();
    await this.giveName(trainee);
    return this.download(() => this.button('Download the submission').click(), into);
  }

  async submitAll(trainee: string, into = folder): Promise<string> {
    await this.button('Course').click();
    await this.button('Submit all labs').click();
    await this.giveName(trainee);
    const file = await this.download(() => this.page.keyboard.press('Enter'), into);
    await this.button('Yes, continue my work').click();
    return file;
  }
}

interface Visit extends BrowserContextOptions {
  /** Runs in the page before its own scripts. */
  before?: () => void;
}

/** Fails if the page throws, breaks its content policy, or asks any other place for anything. */
export async function visit(
  url: string,
  options: Visit,
  use: (lab: LabPage) => Promise<void>,
): Promise<void> {
  const browser = await chromium.launch({
    executablePath: setting('CHROMIUM'),
    ignoreDefaultArgs: ['--hide-scrollbars'],
  });
  try {
    const { before, ...contextOptions } = options;
    const context = await browser.newContext({ viewport: LAPTOP, ...contextOptions });
    const faults: string[] = [];
    const home = url.startsWith('file:') ? url.replace(/#.*/, '') : `${new URL(url).origin}/`;
    // Generous, because a test machine may be doing much else.
    context.setDefaultTimeout(60_000);
    context.on('request', (request) => {
      if (!request.url().startsWith(home) && !/^(blob|data):/.test(request.url())) faults.push(request.url());
    });
    context.on('weberror', (error) => faults.push(String(error.error().stack)));
    context.on('console', (message) => {
      if (message.text().includes('Content Security Policy')) faults.push(message.text());
    });
    if (before !== undefined) await context.addInitScript(before);
    const page = await context.newPage();
    await page.goto(url);
    await use(new LabPage(page));
    assert.deepEqual(faults, []);
  } finally {
    await browser.close();
  }
}

/** Visits a page of `servePages`. `use` also gets the address of that server. */
export async function visitAt(
  page: string,
  use: (lab: LabPage, home: string) => Promise<void>,
): Promise<void> {
  const home = await servePages();
  await visit(home + page, {}, async (lab) => {
    await lab.loaded();
    await use(lab, home);
  });
}

/** For `before`. In WebKit, the workers of a local page cannot read files. */
export function breakFileReaderOfWorkers(): void {
  const create = URL.createObjectURL.bind(URL);
  URL.createObjectURL = (blob: Blob) =>
    create(
      blob.type === 'text/javascript'
        ? new Blob(['self.FileReaderSync = null;', blob], { type: blob.type })
        : blob,
    );
}

/** Opens the page whole, cut short, and from a web server that forbids its script. */
export async function assertSaysWhatToDo(url: string): Promise<void> {
  const advice = /Download the file again, and open it/;
  const body = readFileSync(fileURLToPath(url));
  const browser = await chromium.launch({ executablePath: setting('CHROMIUM') });
  try {
    const page = await browser.newPage();
    for (const [response, isAdvised] of [
      [{ body }, false],
      [{ body: body.subarray(0, 2_000_000) }, true],
      [{ body, headers: { 'Content-Security-Policy': "default-src 'self'" } }, true],
    ] as const) {
      await page.route('**', (route) => route.fulfill({ ...response, contentType: 'text/html' }));
      await page.goto('http://127.0.0.1/'); // the route answers, so nothing is sent
      assert.equal(await page.getByText(advice).isVisible(), isAdvised);
    }
  } finally {
    await browser.close();
  }
}
