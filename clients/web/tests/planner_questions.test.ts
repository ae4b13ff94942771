// The planner page asks what the five rules leave open, and each answer is a button.
import assert from 'node:assert/strict';
import { readFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { assertAccessible } from './appearance.ts';
import { folder, LAPTOP, type LabPage, visit } from './lab_page.ts';
import { PlannerPage, writeInput, writePlanner, writeWorkbook } from './planner_page.ts';

const url = writePlanner();
const PHONE = { width: 390, height: 740 };

type Rows = (string | number)[][];
const csv = (rows: Rows) => rows.map((row) => `${row.join(',')}\n`).join('');
const hostRows = (...names: string[]) => [['Host', 'RAM (GB)'], ...names.map((name) => [name, 128])];

/** These VMs are not N+1 on two hosts, and are on three. */
const VMS = [
  ['VM', 'Host', 'RAM (GB)'],
  ['SQL01', 'HV1', 72],
  ['APP01', 'HV2', 72],
];
const vms = writeInput('vms.csv', csv(VMS));
const hosts = writeInput('hosts.csv', csv(hostRows('HV1', 'HV2')));
const idleHost = writeInput('idle-host.csv', csv(hostRows('HV1', 'HV2', 'HV3')));
const servers = writeInput('servers.csv', 'Server,Role,RAM (GB),Cores\nBACKUP01,Backup,128,16\n');

/** Runs in the page. It records a positive verdict, however briefly it is shown. */
function recordPositiveVerdicts(): void {
  new MutationObserver(() => {
    const verdict = document.querySelector('.report :is(.good, .summary li.doubtful:first-child)');
    if (verdict !== null) document.body.dataset.positive = verdict.textContent;
  }).observe(document, { childList: true, subtree: true });
}

function open(use: (planner: PlannerPage, lab: LabPage) => Promise<void>, viewport = LAPTOP) {
  return visit(url, { viewport, before: recordPositiveVerdicts }, (lab) =>
    use(new PlannerPage(lab.page), lab),
  );
}

async function assertNeverPositive({ page }: PlannerPage): Promise<void> {
  assert.equal(await page.locator('body').getAttribute('data-positive'), null);
}

function givenAnswers({ page }: PlannerPage): Promise<string[]> {
  return page.locator('.given span').allInnerTexts();
}

void test("last year's workbook, this year's and other servers lead to the right verdict by buttons", () =>
  open(async (planner, lab) => {
    const old = writeWorkbook('2026.xlsx', {
      VMs: [...VMS, ['MAIL01', 'HV3', 8]],
      Hosts: hostRows('HV1', 'HV2', 'HV3'),
    });
    const current = writeWorkbook('2027.xlsx', { VMs: VMS, Hosts: hostRows('HV1', 'HV2') });
    utimesSync(join(folder, old), new Date(2026, 0, 15), new Date(2026, 0, 15));
    await planner.drop(old, current, servers);
    assert.match(await planner.question(), /^What does servers\.csv list\?/);
    assert.equal(await planner.report(), '');
    await assertAccessible(planner.page);
    await planner.answer(/neither|other|leave|remove/i);

    assert.match(await planner.question(), /MAIL01[^]*Count both/);
    assert.match(await planner.question(), /Remove 2026\.xlsx\s+[^\n]*Jan 15, 2026/);
    assert.doesNotMatch(await planner.page.locator('#page').innerText(), /--[a-z]/);
    assert.equal(await planner.report(), '');
    await assertAccessible(planner.page);
    await assertNeverPositive(planner);
    await planner.answer('Remove 2026.xlsx');

    assert.match(await planner.report(), /today's 2 hosts[^]*Not N\+1/);
    assert.equal(await planner.file(old).count(), 0);
    assert.equal(await planner.question(), '');
    const saved = readFileSync(await lab.download(() => planner.click('Save the report')), 'utf8');
    assert.match(saved, /Not N\+1/);
  }));

void test('saying what a table lists does not merge it, and "Count both" ends with either file', () =>
  open(async (planner) => {
    const more = writeInput('more.csv', 'Server,RAM (GB)\nERP01,8\n');
    await planner.drop(vms, hosts, more);
    await planner.answer(/VMs/);
    assert.match(await planner.question(), /ERP01/);
    await planner.answer('Count both');
    assert.match(await planner.report(), /3 running VMs/);
    assert.equal((await givenAnswers(planner)).length, 2);
    await planner.drop(vms);
    assert.match(await planner.question(), /Count both/);
    assert.equal((await givenAnswers(planner)).length, 1);
  }));

void test('the page asks for a unit, and about a row that may be a total', () =>
  open(async (planner) => {
    await planner.drop(hosts, writeInput('no-unit.csv', 'VM,RAM\nA,32\nB,32\n'));
    assert.match(await planner.question(), /unit[^]*GB\s+MB/);
    assert.equal(await planner.report(), '');
    await planner.answer('GB');
    assert.match(await planner.report(), /2 running VMs need 64 GiB/);
    await planner.drop(writeInput('more-no-unit.csv', 'VM,RAM\nA,32\nB,32\n'));
    assert.match(await planner.question(), /more-no-unit\.csv/);
    await planner.assign('no-unit.csv', 'RAM', 'Not used');
    assert.deepEqual(await givenAnswers(planner), ['no-unit.csv, RAM: Not used']);

    const growth = 'VM,RAM (GB)\nERP,20\nCRM,20\nSHOP,10\nTotal,50\nGrowth 20%,10\n';
    await planner.choose(hosts, writeInput('growth.csv', growth));
    assert.match(await planner.question(), /Growth 20%/);
    assert.equal(await planner.report(), '');
    await planner.answer('Leave out this row');
    assert.match(await planner.report(), /3 running VMs need 50 GiB/);
  }));

void test('an error about one row has a button that leaves the row out', () =>
  open(async (planner) => {
    await planner.drop(hosts, writeInput('wrong-row.csv', csv([...VMS, ['<i>NEW', 'HV1', 'much']])));
    assert.match(await planner.failure(), /'much'/);
    await planner.click('Leave out this row');
    assert.match(await planner.report(), /2 running VMs[^]*Not N\+1/);
    assert.match((await givenAnswers(planner)).join(), /<i>NEW/);
    assert.equal(await planner.page.locator('#page i').count(), 0);
  }));

void test('a host in doubt is asked about above the report, and the answer can be changed', () =>
  open(async (planner, lab) => {
    await planner.drop(vms, idleHost);
    assert.match(await planner.question(), /HV3[^]*It is up\s+It is down\s+It is not in the cluster/);
    assert.match(await planner.verdict(), /^Not checked/);
    await assertNeverPositive(planner);
    await assertAccessible(planner.page);

    await planner.answer('It is down');
    assert.match(await planner.report(), /Not N\+1/);
    assert.equal(await planner.question(), '');
    assert.deepEqual(await givenAnswers(planner), ['HV3: down']);
    const saved = readFileSync(await lab.download(() => planner.click('Save the report')), 'utf8');
    assert.match(saved, /HV3: down/);

    await planner.click('Change HV3: down');
    await planner.answer('It is not in the cluster');
    assert.match(await planner.report(), /today's 2 hosts[^]*Not N\+1/);
    await planner.page.getByRole('button', { name: /^Change HV3/ }).click();
    await planner.answer('It is up');
    assert.match(await planner.verdict(), /^(OK|Caution)\n[^]*\nN\+1/);

    await planner.drop(vms);
    assert.equal(await planner.question(), '');
    await planner.drop(idleHost);
    assert.match(await planner.question(), /HV3/);
    assert.deepEqual(await givenAnswers(planner), []);
  }));

void test('a host that is both in doubt and quoted is asked about once, with its note', () =>
  open(async (planner) => {
    const notes = 'Host,RAM (GB),Notes\nHV1,128,\nHV2,128,\nHV3,128,support case open\n';
    await planner.drop(vms, writeInput('idle-with-note.csv', notes));
    assert.match(await planner.question(), /support case open/);
    assert.equal(await planner.page.getByRole('button', { name: 'It is down' }).count(), 1);
  }));

void test('an unread figure is asked about above the report, and the entered memory stays', () =>
  open(async (planner) => {
    await planner.drop(writeInput('quantity.csv', 'VM,RAM (GB),Quantity\nWeb,16,40\nSQL,64,6\n'));
    await planner.page.getByLabel('Memory of a host').fill('256');
    await planner.click('Make the report');
    assert.match(await planner.question(), /Quantity/);
    assert.match(await planner.verdict(), /^Not checked/);
    await assertNeverPositive(planner);
    await planner.answer(/./);
    assert.match(await planner.report(), /Buy 2 hosts/);
    assert.equal(await planner.question(), '');
  }));

void test('a quoted note about a host, and hidden rows, have buttons beside the verdict', () =>
  open(async (planner) => {
    const notes = 'Host,RAM (GB),Notes\nHV1,128,\nHV2,128,\nHV3,128,waiting for parts\n';
    await planner.drop(
      writeInput('stale.csv', csv([...VMS, ['WEB01', 'HV3', 8]])),
      writeInput('notes.csv', notes),
    );
    assert.match(await planner.verdict(), /^(OK|Caution)\n[^]*\nN\+1/);
    assert.match(await planner.page.locator('.remarks').innerText(), /waiting for parts/);
    await assertAccessible(planner.page);
    await planner.click('It is down');
    assert.match(await planner.report(), /Not N\+1/);
    assert.equal(await planner.page.locator('.remarks').count(), 0);

    const sheets = { VMs: [...VMS.slice(0, 2), ['WEB01', 'HV2', 8], ['ARCHIVE', 'HV2', 72]] };
    await planner.choose(hosts, writeWorkbook('filtered.xlsx', sheets, ['ARCHIVE']));
    assert.match(await planner.report(), /3 running VMs[^]*Not N\+1/);
    await planner.click('Leave them out');
    assert.match(await planner.report(), /2 running VMs/);
    assert.match(await planner.verdict(), /^(OK|Caution)\n[^]*\nN\+1/);
  }));

/** The cluster A is N+1 beyond doubt, and is calculated first. */
function inTwoClusters(name: string, ...rowsOfB: Rows): string {
  const rows = [
    ['VM', 'Host', 'RAM (GB)', 'Cluster'],
    ['A1', 'HA1', 8, 'A'],
    ['A2', 'HA2', 8, 'A'],
  ];
  return writeInput(name, csv([...rows, ...rowsOfB.map((row) => [...row, 'B'])]));
}

function hostsOfTwoClusters(name: string, ...namesOfB: string[]): string {
  const rows = [
    ...['HA1', 'HA2'].map((host) => [host, 128, 'A']),
    ...namesOfB.map((host) => [host, 128, 'B']),
  ];
  return writeInput(name, csv([['Host', 'RAM (GB)', 'Cluster'], ...rows]));
}

void test('no cluster has a verdict before all are read, and the file keeps its number of rows', () =>
  open(async (planner) => {
    const current = inTwoClusters('current.csv', ...VMS.slice(1));
    for (const other of [
      inTwoClusters('other-size.csv', ['SQL01', 'HV1', 8], ['APP01', 'HV2', 72]),
      inTwoClusters('other-name.csv', ['MAIL01', 'HV1', 8]),
    ]) {
      await planner.choose(current, hostsOfTwoClusters('all-hosts.csv', 'HV1', 'HV2'), other);
      assert.equal(await planner.report(), '');
      await assertNeverPositive(planner);
    }
    await planner.answer('Remove other-name.csv');
    assert.match(await planner.report(), /^2 clusters/);
    await planner.page.getByLabel('B (2 VMs, 2 hosts)').check();
    assert.match(await planner.report(), /^Cluster B with today's 2 hosts/);
    assert.match(await planner.file(current).innerText(), /4 VMs/);
  }));

void test('a question about a later cluster is asked, and its answer keeps the ticked cluster', () =>
  open(async (planner) => {
    await planner.drop(
      inTwoClusters('current.csv', ...VMS.slice(1)),
      hostsOfTwoClusters('with-idle.csv', 'HV1', 'HV2', 'HV3'),
    );
    assert.match(await planner.question(), /HV3/);
    await planner.page.getByLabel('B (2 VMs, 3 hosts)').check();
    await planner.answer('It is down');
    assert.match(await planner.report(), /^Cluster B with today's[^]*Not N\+1/);
  }));

void test("the page asks for a host's memory only if there are VMs, and no host has any", () =>
  open(async (planner) => {
    const volumes = writeInput('volumes.csv', 'Name,State,OwnerNode\nCluster Disk 1,Online,HV1\n');
    for (const [names, error] of [
      [[writeInput('typo.csv', csv([...VMS, ['WEB01', 'HV 1', 8]])), hosts], /'HV 1'.*spelling/],
      [[vms, writeInput('gap.csv', 'Host,RAM (GB)\nHV1,128\nHV2,\n')], /expected the host's memory/],
      [[volumes], /no VMs?\b|no virtual machine/],
      [[writeInput('header.csv', 'VM,Host,RAM (GB)\n')], /no VMs?\b|no virtual machine/],
      [[writeInput('nodes.csv', 'Host,State\nHV1,Up\nHV2,Up\n')], /./],
    ] as const) {
      await planner.choose(...names);
      assert.match(await planner.failure(), error);
      assert.equal(await planner.page.getByLabel('Memory of a host').count(), 0, names[0]);
      assert.doesNotMatch(await planner.failure(), /enter the memory|Memory of a new host/);
    }
    await planner.choose(vms);
    assert.match(await planner.question(), /^How much memory/);
    assert.equal(await planner.failure(), '');
  }));

void test("the page says that the VMs do not fit the memory that was entered for today's hosts", () =>
  open(async (planner) => {
    await planner.drop(vms);
    await planner.page.getByLabel('Today’s hosts have this much').check();
    await planner.page.getByLabel('Memory of a host').fill('64');
    await planner.click('Make the report');
    assert.match(await planner.failure(), /VMs do not fit.* 64 GiB/);
    assert.doesNotMatch(await planner.failure(), /no hosts/);
  }));

void test('values that were typed for the sample end with it', () =>
  open(async (planner) => {
    await planner.click('Show a sample');
    await planner.enter('Growth of VM memory', '20');
    await planner.page.getByLabel('More or fewer hosts').pressSequentially('+2');
    await planner.drop(vms, hosts);
    assert.match(await planner.report(), /^The cluster with today's 2 hosts/);
    assert.doesNotMatch(await planner.report(), /20 % growth/);
    assert.equal(await planner.page.getByLabel('Growth of VM memory').inputValue(), '');
  }));

void test('removing a file clears its errors while a field is invalid', () =>
  open(async (planner) => {
    await planner.drop(vms, hosts, writeInput('smaller.csv', csv(VMS).replace('72', '48')));
    await planner.finished();
    await planner.enter('Growth of VM memory', 'much');
    await planner.file('smaller.csv').getByRole('button', { name: 'Remove smaller.csv' }).first().click();
    assert.match(await planner.failure(), /^“Growth of VM memory”: expected a percentage[^\n]*$/);
    assert.doesNotMatch(await planner.page.locator('#page').innerText(), /smaller\.csv/);
  }));

void test('a saved report that is dropped is called a report', () =>
  open(async (planner, lab) => {
    await planner.drop(vms, hosts);
    await planner.finished();
    await lab.download(() => planner.click('Save the report'));
    await planner.drop('cluster-report.html');
    assert.match(await planner.failure(), /^cluster-report\.html: .*\breport\b/);
  }));

void test('the headers and states that small firms use need no answer', () =>
  open(async (planner) => {
    for (const header of ['Besitzerknoten', 'Runs on', 'Läuft auf']) {
      const text = `Workload,${header},State,RAM (GB)\nSQL01,HV1,Live,72\nAPP01,HV2,Live,72\n`;
      await planner.choose(hosts, writeInput('words.csv', text));
      assert.match(await planner.report(), /2 running VMs[^]*Not N\+1/, header);
      assert.doesNotMatch(await planner.file('words.csv').innerText(), /Not used/);
    }
  }));

void test('on a phone, a question is on the first screen and nothing scrolls sideways', () =>
  open(async (planner) => {
    const long = writeInput(`${'Inventory_of_last_year_'.repeat(3)}.csv`, csv(VMS.slice(0, 2)));
    for (const names of [
      [vms, hosts, long],
      [vms, idleHost],
    ]) {
      await planner.choose(...names);
      await planner.finished();
      await planner.page.evaluate(() => {
        scrollTo(0, 0);
      });
      const box = await planner.page.locator('.question button').first().boundingBox();
      assert.ok(box !== null && box.y + box.height <= PHONE.height, JSON.stringify(box));
      assert.ok(
        await planner.page.evaluate(() =>
          [...document.querySelectorAll('html, .question')].every(
            (part) => part.scrollWidth <= part.clientWidth,
          ),
        ),
      );
    }
  }, PHONE));
