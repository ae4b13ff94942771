// The planner page with the files and values that a planner has at hand, including the wrong ones.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { assertAccessible } from './appearance.ts';
import { folder, type LabPage, setting, visit } from './lab_page.ts';
import { PlannerPage, writeInput, writePlanner, writeWorkbook } from './planner_page.ts';

const url = writePlanner();
const vectors = join(setting('WSFCSIM_SOURCE'), 'tests/vectors');

/** The cluster is N+1 if SQL01 has 48 GB, and not if it has 72. */
const machines = (sql: number) => [
  ['VM', 'Host', 'State', 'RAM (GB)'],
  ['SQL01', 'HV1', 'Running', sql],
  ['APP01', 'HV2', 'Running', 32],
  ['APP02', 'HV2', 'Running', 32],
  ['WEB01', 'HV3', 'Running', 32],
  ['WEB02', 'HV3', 'Running', 32],
];
const HOSTS = [['Host', 'RAM (GB)'], ...['HV1', 'HV2', 'HV3'].map((host) => [host, 128])];
const csv = (rows: (string | number)[][]) => rows.map((row) => `${row.join(',')}\n`).join('');

const old = writeInput('VMs-2026.csv', csv(machines(48)));
const vms = writeInput('VMs.csv', csv(machines(72)));
const hosts = writeInput('Hosts.csv', csv(HOSTS));
const volumes = writeInput('Volumes.csv', 'Name,State,OwnerNode\nCluster Disk 1,Online,HV1\n');
const budget = writeInput('budget.csv', 'Item,Cost,Owner\nServers,40000,Kim\n');
const pdf = writeInput('Offer.pdf', Buffer.from('%PDF-1.7\n%\xe2\xe3\xcf\xd3\n1 0 obj\n\0\n', 'latin1'));

/** Runs in the page. It records each verdict about N+1, however briefly it is shown. */
function recordVerdicts(): void {
  const seen = new Set<string>();
  new MutationObserver(() => {
    const verdict = document.querySelector('.summary li p')?.textContent;
    if (!verdict || seen.has(verdict)) return;
    seen.add(verdict);
    document.body.dataset.verdicts = [...seen].join('\n');
  }).observe(document, { childList: true, subtree: true, characterData: true });
}

function open(use: (planner: PlannerPage, lab: LabPage) => Promise<void>) {
  return visit(url, { before: recordVerdicts }, (lab) => use(new PlannerPage(lab.page), lab));
}

async function assertOnlyNotNPlusOne(planner: PlannerPage): Promise<void> {
  assert.match(await planner.report(), /today's 3 hosts[^]*Not N\+1/);
  assert.match(
    (await planner.page.locator('body').getAttribute('data-verdicts')) ?? '',
    /^(Not N\+1.*\n?)+$/,
  );
}

async function answerMemory(planner: PlannerPage, meaning: string, size: string): Promise<void> {
  await planner.page.getByLabel(meaning).check();
  await planner.page.getByLabel('Memory of a host').fill(size);
  await planner.click('Make the report');
}

void test("last year's list, this year's lists, volumes and a PDF lead to the right verdict only", () =>
  open(async (planner) => {
    await planner.drop(old, vms, hosts, volumes, pdf);
    assert.equal(await planner.report(), '');
    assert.match(await planner.file(pdf).locator('.error').innerText(), /PDF/);
    assert.match(await planner.file(volumes).innerText(), /Left out/);
    await assertAccessible(planner.page);
    await planner.click(`Remove ${pdf}`);
    assert.equal(await planner.report(), '');
    await planner.answer(`Remove ${old}`);
    await assertOnlyNotNPlusOne(planner);
  }));

void test('two files that disagree give no verdict, and the page asks which is right', () =>
  open(async (planner) => {
    await planner.drop(old);
    await planner.finished();
    await planner.drop(hosts, vms);
    assert.equal(await planner.report(), '');
    assert.match(await planner.question(), /'48'.*disagree about SQL01[^]*Remove VMs\.csv/);
    assert.ok(await planner.page.getByRole('button', { name: 'Save the report' }).isDisabled());
    await planner.answer(`Remove ${old}`);
    await assertOnlyNotNPlusOne(planner);
  }));

void test('files that disagree about one of several clusters give no verdict', () =>
  open(async (planner) => {
    const inClusters = (rows: (string | number)[][], other: string) =>
      csv(rows.map((row, at) => [...row, at === 0 ? 'Cluster' : 'Prod'])) + other;
    await planner.drop(
      writeInput('earlier.csv', inClusters(machines(48), 'T,T1,Running,8,Lab\n')),
      writeInput('later.csv', inClusters(machines(72), 'T,T1,Running,8,Lab\n')),
      writeInput('all-hosts.csv', inClusters(HOSTS, 'T1,64,Lab\nT2,64,Lab\n')),
    );
    assert.equal(await planner.report(), '');
    assert.match(await planner.question(), /disagree about SQL01/);
    await planner.answer('Remove earlier.csv');
    assert.match(await planner.report(), /^2 clusters[^]*Not N\+1: losing HV1/);
  }));

void test('a file replaces one of its name only if it is not older, and says so', () =>
  open(async (planner) => {
    mkdirSync(join(folder, '2026'));
    const earlier = writeInput('2026/VMs.csv', csv(machines(48)));
    utimesSync(join(folder, earlier), 1e9, 1e9);
    await planner.drop(hosts, vms);
    await planner.drop(earlier);
    assert.match(await planner.question(), /VMs \(2\)\.csv.*disagree/);
    await planner.answer('Remove VMs (2).csv');
    await planner.drop(vms);
    await assertOnlyNotNPlusOne(planner);
    assert.match(await planner.file(vms).innerText(), /replaces the earlier file/);
  }));

void test('the error of a wrong file stands beside it, and the right files show as read', () =>
  open(async (planner) => {
    for (const wrong of [budget, pdf]) {
      await planner.choose(wrong);
      await planner.finished();
      await planner.drop(vms, hosts);
      assert.equal(await planner.report(), '');
      assert.match(await planner.file(vms).innerText(), /5 VMs/);
      assert.match(await planner.file(hosts).innerText(), /3 hosts/);
      assert.equal(await planner.file(wrong).locator('.error').count(), 1);
      assert.equal(await planner.page.locator('.error').count(), 1);
      await planner.click(`Remove ${wrong}`);
      await assertOnlyNotNPlusOne(planner);
    }
  }));

void test("the page asks whether a size is that of today's hosts or of new ones, and the heading states it", () =>
  open(async (planner) => {
    await planner.drop(vms);
    await planner.page.getByLabel('Memory of a host').fill('768');
    await planner.click('Make the report');
    assert.equal(await planner.report(), '');
    await assertAccessible(planner.page);
    await answerMemory(planner, 'I will buy such hosts', 'much');
    assert.match(await planner.failure(), /expected a size/);
    await answerMemory(planner, 'I will buy such hosts', '768');
    assert.match(await planner.report(), /^The cluster on 2 new hosts with 768 GiB[^]*Buy 2 hosts/);
    await planner.page.getByRole('button', { name: /^Change/ }).click();
    await answerMemory(planner, 'Today’s hosts have this much', '64');
    assert.match(await planner.file(vms).locator('.error').innerText(), /SQL01/);
    assert.equal(await planner.report(), '');
    await planner.page.getByRole('button', { name: /^Change/ }).click();
    await answerMemory(planner, 'Today’s hosts have this much', '128');
    assert.match(await planner.report(), /^The cluster with today's 3 hosts of 128 GiB each[^]*Not N\+1/);

    await planner.enter('Memory of a new host', '768');
    assert.match(await planner.report(), /^The cluster on 2 new hosts with 768 GiB/);
    await planner.enter('More or fewer hosts', '+1');
    assert.match(await planner.report(), /^The cluster with 4 hosts, 1 more than today[^]* of the 1136 GiB/);
  }));

void test('an answer ends when the data comes, and removing all files clears the form', () =>
  open(async (planner) => {
    for (const meaning of ['I will buy such hosts', 'Today’s hosts have this much']) {
      await planner.choose(vms);
      await answerMemory(planner, meaning, '256');
      assert.match(await planner.report(), /^.*256 GiB/);
      await planner.drop(hosts);
      assert.match(await planner.report(), /^The cluster with today's 3 hosts\n[^]*Not N\+1/);
    }
    await planner.enter('Growth of VM memory', '20');
    assert.match(await planner.report(), /20 % growth/);
    await planner.choose(vms, hosts);
    assert.doesNotMatch(await planner.report(), /20 % growth/);
    assert.equal(await planner.page.getByLabel('Growth of VM memory').inputValue(), '');
  }));

void test('every column and sheet can be reassigned or left out, until its file is removed', () =>
  open(async (planner) => {
    const { page } = planner;
    const text = csv(machines(72));
    await planner.choose(
      hosts,
      writeInput('stage.csv', text.replace('State', 'Status').replaceAll('Running', 'Production')),
    );
    assert.match(await planner.failure(), /Status 'Production'/);
    await planner.click('Leave out the column Status');
    await assertOnlyNotNPlusOne(planner);
    await planner.assign('stage.csv', 'Status', 'Automatic');
    assert.match(await planner.failure(), /Status 'Production'/);

    await planner.choose(hosts, writeInput('names.csv', text.replace('VM,Host', 'Hostname,Hyper-V Host')));
    await planner.assign('names.csv', 'Hostname', 'Name');
    await assertOnlyNotNPlusOne(planner);
    assert.doesNotMatch(await planner.file('names.csv').locator('summary').innerText(), /Hostname/);
    await planner.drop(vms);
    await planner.click('Remove names.csv');
    await assertOnlyNotNPlusOne(planner);
    assert.equal(await page.locator('.notice').count(), 0);

    await planner.choose(hosts, writeInput('ru.csv', text.replace('VM,Host,State', 'Имя,Узел,')));
    await planner.assign('ru.csv', 'Имя', 'Name');
    await planner.assign('ru.csv', 'Узел', 'Host of the VM');
    await assertOnlyNotNPlusOne(planner);

    const book = writeWorkbook("Kim's book.xlsx", { Old: machines(48), New: machines(72), Hosts: HOSTS });
    await planner.choose(book);
    await assertAccessible(page);
    await planner.answer(/^Leave out the sheet .*Old/);
    await assertOnlyNotNPlusOne(planner);
    await planner.assign(book, 'The rows are', 'VMs');
    assert.match(await planner.question(), /disagree/);
  }));

void test('a click on "Save the report" right after typing saves the new report', () =>
  open(async (planner, lab) => {
    await planner.drop(vms, hosts);
    await planner.finished();
    await planner.page.getByLabel('Growth of VM memory').pressSequentially('20');
    const saved = readFileSync(await lab.download(() => planner.click('Save the report')), 'utf8');
    assert.match(saved, /20 % growth[^]*Growth of VM memory: 20%/);
    assert.doesNotMatch(saved, /has not been calculated/);
  }));

void test('a scenario is read in Windows-1252 and in UTF-16', () =>
  open(async (planner) => {
    const text = [
      'host H1 memory=64GiB\r\nhost H2 memory=16GiB\r\nnetwork LAN bandwidth=10Gbit',
      'vm Büro on H1 memory=32GiB\r\nNew-Cluster L -Node H1,H2',
      'Add-ClusterVirtualMachineRole -VMName Büro\r\n',
    ].join('\r\n');
    for (const bytes of [Buffer.from(text, 'latin1'), Buffer.from(`\uFEFF${text}`, 'utf16le')]) {
      await planner.choose(writeInput(`saved-${bytes.length}.scn`, bytes));
      assert.match(await planner.report(), /Not N\+1[^]*Büro/);
    }
  }));

void test('values are accepted as people type them', () =>
  open(async (planner) => {
    await planner.drop(vms, hosts);
    for (const [label, typed, sign] of [
      ['Growth of VM memory', '12,5%', /12\.5 % growth/],
      ['Growth of VM memory', '2,5', /2\.5 % growth/],
      ['More or fewer hosts', '1 fewer', /2 hosts, 1 fewer than today/],
      ['More or fewer hosts', '1', /4 hosts, 1 more than today/],
      ['Installing on a host', '1 hour', /on each node\s+1 h\s+given/],
      ['Time between crashes', '2 years', /730 d/],
      ['Live migration network', '25 GbE', /25 Gbit/],
      ['Memory of a new VM', '1,5 gb', /VMs of (1\.5 GiB|1536 MiB)/],
    ] as const) {
      await planner.enter(label, typed);
      assert.match(await planner.report(), sign, typed);
    }
  }));

void test('no option of the command line reaches the page or its report', () =>
  open(async (planner, lab) => {
    const { page } = planner;
    const assertNoOption = async (subject: string) => {
      await planner.finished();
      const texts = [(await page.locator('#page').textContent()) ?? ''];
      if ((await page.locator('.report').count()) > 0) {
        const saved = readFileSync(await lab.download(() => planner.click('Save the report')), 'utf8');
        texts.push(saved.slice(saved.indexOf('<main>')));
      }
      assert.deepEqual(
        texts.join('\n').match(/.{0,60}(--[a-z]|wsfcsim (whatif|import)|=nothing).{0,40}/g),
        null,
        subject,
      );
    };
    const copy = (path: string) => writeInput(path.replace('/', '-'), readFileSync(join(vectors, path)));
    for (const name of readdirSync(join(vectors, 'inventories')).filter((file) =>
      /\.(csv|xlsx)$/.test(file),
    )) {
      const others = name.endsWith('.xlsx') ? [] : name.includes('hosts') ? [vms] : [hosts];
      await planner.choose(copy(`inventories/${name}`), ...others);
      await assertNoOption(name);
    }
    for (const names of [
      [copy('refuted/busy-vinfo.csv'), copy('refuted/busy-vhost.csv')],
      [copy('refuted/same-name-vinfo.csv'), copy('refuted/same-name-vhost.csv')],
      [copy('inventory/version-1.json')],
      [copy('inventory/version-1.json'), pdf],
      [writeInput('huge-vm.csv', csv(machines(500))), hosts],
      [writeInput('no-hosts.csv', 'VM,RAM (GB)\nA,100\nB,100\nC,100\nD,100\n'), hosts],
      [writeInput('one host.scn', 'host H1 memory=64GiB\nvm V on H1 memory=8GiB\n')],
      [writeInput("it's; old.csv", csv(machines(48))), vms, hosts, budget],
      [vms],
      [hosts],
    ]) {
      await planner.choose(...names);
      await assertNoOption(names.join());
    }
    await planner.choose(vms, hosts);
    for (const [label, value] of [
      ['More or fewer hosts', '+1,+2'],
      ['More or fewer hosts', '-5'],
      ['More or fewer hosts', 'many'],
      ['Must survive', '5'],
      ['Must survive', 'site'],
      ['Must survive', 'everything'],
      ['Sites or racks', '2'],
      ['Patch window', 'tonight'],
      ['Leave out VMs', 'NOBODY'],
      ['Virtual per logical CPU', '2'],
      ['Host reserve', '1 TB'],
      ['Memory of a new host', '2 GB'],
      ['Highest memory load', '10%'],
    ] as const) {
      await planner.enter(label, value);
      await assertNoOption(`${label} ${value}`);
      await planner.enter(label, '');
    }
    await planner.enter('Repair after a restart', '5 min');
    await planner.enter('Installing on a host', '5 min');
    await page.getByLabel('Use Cluster-Aware Updating').check();
    await assertNoOption('a fixed wait in an updating run');
  }));
