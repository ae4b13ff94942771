// The planner page designs a cluster for rules, sites and a patch window, and saves it as cluster.scn.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { folder, type LabPage, LAPTOP, visit, wsfcsim } from './lab_page.ts';
import { commandReport, comparable, PlannerPage, writeInput, writePlanner } from './planner_page.ts';

const url = writePlanner();
const list = (name: string, ...rows: string[]) => writeInput(name, `${rows.join('\n')}\n`);
const vms = list(
  'vinfo.csv',
  'VM,Powerstate,Memory,HA Restart Priority,Cluster rule(s),Cluster rule name(s),Cluster',
  'ERP,poweredOn,131072,high,,,PROD',
  'SQL-A,poweredOn,65536,high,Anti Affinity,<b>--size</b>,PROD',
  'SQL-B,poweredOn,65536,high,Anti Affinity,<b>--size</b>,PROD',
  'TEST-1,poweredOn,8192,low,,,PROD',
  'old  mail,poweredOn,8192,low,,,PROD',
);

function open(use: (planner: PlannerPage, lab: LabPage) => Promise<void>): Promise<void> {
  return visit(url, { viewport: LAPTOP }, (lab) => use(new PlannerPage(lab.page), lab));
}

async function enterNewHosts(planner: PlannerPage): Promise<void> {
  await planner.choose(vms);
  await planner.finished();
  await planner.enter('Memory of a new host', '512');
  await planner.finished();
}

const saveButton = ({ page }: PlannerPage) => page.getByRole('button', { name: 'Save cluster.scn' });

void test('the fields give the design of the command line, and its cluster.scn', () =>
  open(async (planner, lab) => {
    await enterNewHosts(planner);
    await planner.enter('Must survive', 'a site');
    await planner.enter('Sites or racks', '3');
    await planner.enter('Patch window', '2');
    await planner.enter('Leave out VMs', 'test-*, OLD  MAIL,');
    const shown = await planner.report();
    assert.match(shown, /3 sites/);
    assert.match(shown, /nights? of 2 h/);
    assert.match(shown, /Left out: TEST-1 and old +mail/);
    const expected = commandReport(
      ...[vms, '--host-memory', '512GB', '--tolerate', 'site', '--spread', '3', '--window', '2h'],
      ...['--exclude', 'test-*', '--exclude', 'OLD  MAIL'],
    );
    assert.equal(comparable(await lab.download(() => planner.click('Save the report'))), expected);
    const saved = await lab.download(() => planner.click('Save cluster.scn'));
    assert.equal(basename(saved), 'cluster.scn');
    assert.equal(readFileSync(saved, 'utf8'), readFileSync(join(folder, 'results/cluster.scn'), 'utf8'));
    assert.match(readFileSync(saved, 'utf8'), /New-ClusterAffinityRule -Name "<b>--size<\/b>"/);
    wsfcsim('run', saved);
  }));

void test('a click that leaves a field saves the cluster of the new value', () =>
  open(async (planner, lab) => {
    await enterNewHosts(planner);
    await planner.page.getByLabel('Memory of a new host').fill('768');
    const saved = await lab.download(() => planner.click('Save cluster.scn'));
    assert.match(readFileSync(saved, 'utf8'), /^host HOST01 memory=768GiB/m);
  }));

void test('a pattern that matches nothing marks its field, and nothing can be saved', () =>
  open(async (planner) => {
    await enterNewHosts(planner);
    assert.equal(await saveButton(planner).count(), 1);
    await planner.enter('Leave out VMs', 'TEST-*, DEV-*');
    assert.match(await planner.failure(), /“Leave out VMs”: 'DEV-\*' matches no VM/);
    assert.equal(await planner.page.getByLabel('Leave out VMs').getAttribute('aria-invalid'), 'true');
    assert.equal(await saveButton(planner).count(), 0);
  }));

void test('several clusters, and a scenario that keeps its hosts, have no button', () =>
  open(async (planner) => {
    const hosts = list('hosts.csv', 'Host,RAM (GB),Cluster', 'H1,64,A', 'H2,64,A', 'H3,64,B', 'H4,64,B');
    const placed = list('placed.csv', 'VM,Host,RAM (GB)', 'V1,H1,8', 'V2,H2,8', 'V3,H3,8', 'V4,H4,8');
    await planner.choose(placed, hosts);
    assert.match(await planner.report(), /N\+1/);
    assert.equal(await saveButton(planner).count(), 0);
    await planner.choose(writeInput('own.scn', wsfcsim('import', placed, hosts, '--cluster', 'A')));
    assert.match(await planner.report(), /N\+1/);
    assert.equal(await saveButton(planner).count(), 0);
  }));
