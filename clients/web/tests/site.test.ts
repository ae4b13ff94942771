// Follows the site of tools/site, served below a path as on GitHub Pages. If PICTURES names a folder, it
// receives a picture of each step.
import axe from 'axe-core';
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { type LabPage, LAPTOP, setting, visit } from './lab_page.ts';
import { PlannerPage } from './planner_page.ts';

const BELOW = '/some/path/';
const PHONE = { width: 390, height: 844 };
const TYPES: Record<string, string> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
};

/** Opens the front page. Fails if the browser asks for anything that the site does not have. */
async function open(use: (lab: LabPage) => Promise<void>, viewport = LAPTOP): Promise<void> {
  const missing: string[] = [];
  const site = join(setting('WSFCSIM_SOURCE'), 'build/site');
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '', 'http://localhost').pathname.replace(/\/$/, '/index.html');
    const refuse = () => {
      // Browsers ask the host's root for an icon by themselves.
      if (path !== '/favicon.ico') missing.push(path);
      response.writeHead(404).end();
    };
    if (!path.startsWith(BELOW)) refuse();
    else
      readFile(join(site, path.slice(BELOW.length))).then((bytes) => {
        response.writeHead(200, { 'Content-Type': TYPES[extname(path)] ?? 'text/plain' }).end(bytes);
      }, refuse);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    await visit(`http://127.0.0.1:${(server.address() as AddressInfo).port}${BELOW}`, { viewport }, use);
  } finally {
    server.close();
  }
  assert.deepEqual(missing, []);
}

async function picture(page: Page, name: string): Promise<void> {
  const folder = process.env.PICTURES;
  if (folder !== undefined)
    await page.screenshot({ path: join(folder, `${name}.png`), animations: 'disabled' });
}

void test('the front page leads to a lab, which can be solved', () =>
  open(async (lab) => {
    await picture(lab.page, 'front');
    await lab.page.getByRole('link', { name: 'Open the labs' }).click();
    await lab.open(/Your first live migration/);
    await lab.run('Move-ClusterVirtualMachineRole SQL01 -Node HV03');
    await lab.page.getByText('Lab solved').first().waitFor();
    await picture(lab.page, 'lab');
  }));

void test("the front page leads to the planner's sample", () =>
  open(async ({ page }) => {
    await page.getByRole('link', { name: 'Open the planner' }).click();
    const planner = new PlannerPage(page);
    await planner.click('Show a sample');
    await planner.finished();
    assert.equal(await page.locator('.summary :is(.good, .doubtful, .unchecked, .bad)').count(), 6);
    await picture(page, 'planner');
    await page.getByRole('link', { name: 'Manual' }).click();
    await page.getByRole('heading', { name: 'The planner page' }).waitFor();
    await page.getByRole('link', { name: 'Open the planner' }).waitFor();
  }));

void test('a search leads to the manual, and that to a scenario', () =>
  open(async ({ page }) => {
    // The theme ignores keys until it has read its index.
    await page.getByRole('textbox', { name: 'Search' }).click();
    await page.getByText('Type to start searching').waitFor();
    await page.keyboard.type('migration fails');
    const result = page.locator('.md-search-result__link[href*="model/migration-failures.html"]').first();
    await result.waitFor();
    await picture(page, 'search');
    await result.click();
    await page.getByRole('heading', { name: 'Causes and fixes' }).waitFor();
    await picture(page, 'manual');
    await page.getByRole('link', { name: 'older processor' }).click();
    assert.match(await page.locator('article pre').innerText(), /New-Cluster/);
  }));

void test('the front page fits a phone', () =>
  open(async ({ page }) => {
    assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= PHONE.width);
    await picture(page, 'phone');
  }, PHONE));

void test('the second click is the download, and the jobs name the repository', () =>
  open(async ({ page }) => {
    await page.getByRole('link', { name: 'Install wsfcsim' }).click();
    const download = page.getByRole('link', { name: 'Download the latest release' });
    assert.equal(
      await download.getAttribute('href'),
      'https://github.com/Example/Cluster-Sim/releases/latest',
    );
    await picture(page, 'install');
    await page.evaluate(axe.source);
    const found = await page.evaluate<axe.AxeResults>(`axe.run('.md-tabs', { runOnly: 'color-contrast' })`);
    assert.deepEqual([found.violations, found.passes.length], [[], 1]);
    await page.getByRole('link', { name: 'CI tutorial' }).click();
    const text = await page.locator('article', { hasText: 'Run it in CI' }).innerText();
    assert.match(text, /uses: Example\/Cluster-Sim@v.*image: ghcr.io\/example\/cluster-sim:/s);
    assert.doesNotMatch(text, /OWNER/);
  }));

void test('the labs lead to the manual, and its table of the course opens a lab', () =>
  open(async (lab) => {
    for (const name of ['Run a class', 'Open the labs', 'Manual', 'the course', 'Watch a failover'])
      await lab.page.getByRole('link', { name, exact: true }).first().click();
    await lab.loaded();
    await lab.page.getByRole('heading', { name: 'Watch a failover' }).waitFor();
  }));
