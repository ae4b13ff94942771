// What the planner's report says and how it looks: saved by the command, and in the planner page.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { folder, LAPTOP, setting, visit } from './lab_page.ts';
import { PlannerPage, whatif, writeInput, writePlanner } from './planner_page.ts';

const PHONE = { width: 360, height: 740 };
const balancing = join(setting('WSFCSIM_SOURCE'), 'tests/vectors/reports/balancing-undoes-the-verdict.scn');

const list = (name: string, ...rows: string[]) => writeInput(name, `${rows.join('\n')}\n`);
const vms = list('vms.csv', 'VM,Host,RAM (GB)', 'SQL01,HV1,24', 'APP01,HV2,24', 'APP02,HV2,8');
const large = list('large.csv', 'VM,Host,RAM (GB)', 'SQL01,HV1,72', 'APP01,HV2,72');
const idle = list('idle.csv', 'Host,RAM (GB)', 'HV1,128', 'HV2,128', 'HV3,128');
const broken = list(
  'broken.csv',
  'Host,RAM (GB),State',
  'HV1,128,Up',
  'HV2,128,Up',
  'HV3,128,Down',
  'HV4,128,Up',
);
const clusters = list(
  'clusters.csv',
  'VM,Host,RAM (GB),Cluster',
  'ACCOUNTING-DATABASE-PRODUCTION-01,HYPERVISOR-0001,72,CLA',
  'APP01,HYPERVISOR-0002,72,CLA',
  'WEB01,HYPERVISOR-0003,8,CLB',
  'WEB02,HYPERVISOR-0004,8,CLB',
);
const clusterHosts = list(
  'cluster-hosts.csv',
  'Host,RAM (GB),Cluster',
  ...['1,128,CLA', '2,128,CLA', '3,128,CLB', '4,128,CLB'].map((rest) => `HYPERVISOR-000${rest}`),
);

/** Opens the report that the command writes. */
function openSaved(words: string[], use: (page: Page) => Promise<void>, viewport = LAPTOP): Promise<void> {
  const { stderr } = whatif(...words, '--out', 'results');
  assert.doesNotMatch(stderr, /^wsfcsim: /m);
  return visit(pathToFileURL(join(folder, 'results/report.html')).href, { viewport }, (lab) => use(lab.page));
}

function openInPage(files: string[], use: (page: Page) => Promise<void>, viewport = LAPTOP): Promise<void> {
  return visit(writePlanner(), { viewport }, async ({ page }) => {
    const planner = new PlannerPage(page);
    await planner.choose(...files);
    await planner.finished();
    await use(page);
  });
}

const ALL = ['--all', '--trials', '40'];
const whatToDo = (page: Page) => page.locator('.report .actions').first().innerText();

/** Runs in the page. It lists the elements of the report with a green text, background, border or bar. */
function findGreen(): string[] {
  const isGreen = (colour: string) => {
    const [red = 0, green = 0, blue = 0] = (colour.match(/\d+/g) ?? []).map(Number);
    return green > red + 4 && green > blue + 4;
  };
  return [...document.querySelectorAll('.report *')]
    .filter((element) => {
      const style = getComputedStyle(element);
      return [style.color, style.backgroundColor, style.borderLeftColor, style.fill].some(isGreen);
    })
    .map((element) => `${element.tagName} ${element.textContent.slice(0, 60)}`);
}

/** Runs in the page. It lists the report's parts, and the boxes around it, that are too wide. */
function findOverflow(): string[] {
  const boxes = [...document.querySelectorAll(':has(.report), .report, .report :is(table, pre, section)')];
  return boxes
    .filter((box) => box.scrollWidth > box.clientWidth + 1 || box.getBoundingClientRect().right > innerWidth)
    .map((box) => `${box.tagName}.${box.className}: ${box.scrollWidth} of ${box.clientWidth} px`);
}

async function assertFits(page: Page): Promise<void> {
  assert.deepEqual(await page.evaluate(findOverflow), []);
}

async function assertNoPass(page: Page): Promise<void> {
  assert.deepEqual(await page.evaluate(findGreen), []);
  assert.deepEqual(await page.locator('.summary .state').allInnerTexts(), Array(6).fill('Not checked'));
  assert.match(await whatToDo(page), /^What to do\s+First answer the open question\.\s+.*HV3/);
  assert.doesNotMatch(await whatToDo(page), /Nothing|Use these hosts/);
}

void test('nothing looks like a pass while a doubt is open', async () => {
  await openSaved([vms, idle, ...ALL], assertNoPass);
  await openSaved([vms, idle, '--lose', 'each'], async (page) => {
    assert.deepEqual(await page.evaluate(findGreen), []);
    assert.match(await page.locator('.verdict').innerText(), /^Not checked: .*HV3.*changes nothing: N\+1/);
  });
  await openSaved([vms, idle, '--row', 'HV3=up', ...ALL], async (page) => {
    assert.notDeepEqual(await page.evaluate(findGreen), []);
  });
});

void test('the heading says that two clusters are merged', () =>
  openSaved([clusters, clusterHosts, '--cluster', 'CLA', '--cluster', 'CLB', ...ALL], async (page) => {
    assert.equal(await page.locator('h1').innerText(), 'CLA and CLB merged into one cluster with 4 hosts');
  }));

void test('a saved report fits a phone', async () => {
  await openSaved([clusters, clusterHosts, ...ALL], assertFits, PHONE);
  await openSaved([balancing, ...ALL], assertFits, PHONE);
  await openSaved([balancing, '--patch'], assertFits, PHONE);
});

void test('the advice about AutoBalancerMode is given once', () =>
  openSaved([balancing, ...ALL], async (page) => {
    const report = readFileSync(join(folder, 'results/report.html'), 'utf8');
    assert.equal(report.match(/set AutoBalancerMode/gi)?.length, 1);
    assert.match(
      await whatToDo(page),
      /Set AutoBalancerMode to 1, .*\s+\(Get-Cluster\)\.AutoBalancerMode = 1/,
    );
  }));

void test('a broken host is to be repaired, also if the others are enough', () =>
  openSaved([vms, broken, ...ALL], async (page) => {
    assert.match(await page.locator('.summary li p').first().innerText(), /^N\+1/);
    assert.match(await whatToDo(page), /^What to do\s+Bring HV3 back\.$/);
  }));

void test('"Before you buy anything" needs something to buy', async () => {
  const three = list('three.csv', 'Host,RAM (GB),State', 'HV1,128,Up', 'HV2,128,Up', 'HV3,128,Down');
  await openSaved([large, three, ...ALL], async (page) => {
    assert.match(await whatToDo(page), /Before you buy anything, bring HV3 back, and ask again\.[^]*add /);
  });
  // Only the headroom is negative.
  await openSaved([large, broken, '--headroom', '200GiB', ...ALL], async (page) => {
    assert.match(await whatToDo(page), /^What to do\s+First bring HV3 back, and ask again\.$/);
  });
});

void test('the report in the page fits a phone', () =>
  openInPage([clusters, clusterHosts], assertFits, PHONE));

void test('the report in the page does not look like a pass while a doubt is open', () =>
  openInPage([vms, idle], assertNoPass));
