// The planner page gives the report and the messages of the command line.
import assert from 'node:assert/strict';
import { copyFileSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { FIELD_GROUPS } from '../source/planner/fields.ts';
import { assertAccessible } from './appearance.ts';
import {
  assertSaysWhatToDo,
  breakFileReaderOfWorkers,
  DESKTOP,
  folder,
  type LabPage,
  setting,
  visit,
} from './lab_page.ts';
import {
  commandReport,
  comparable,
  PlannerPage,
  SMALL_LAPTOP,
  whatif,
  writeInput,
  writePlanner,
  writeWorkbook,
} from './planner_page.ts';

const url = writePlanner();
const source = (path: string) => join(setting('WSFCSIM_SOURCE'), path);

function open(use: (planner: PlannerPage, lab: LabPage) => Promise<void>, viewport = SMALL_LAPTOP) {
  return visit(url, { viewport }, (lab) => use(new PlannerPage(lab.page), lab));
}

async function saveReport(planner: PlannerPage, lab: LabPage): Promise<string> {
  await planner.finished();
  return lab.download(() => planner.click('Save the report'));
}

/** A workbook like that of RVTools. `sizes` are in GiB. */
function rvtools(name: string, clusters: { name: string; hosts: number; vms: number; hostGib: number }[]) {
  const sizes = [4, 8, 16, 2, 32, 8, 4];
  const vInfo: (string | number)[][] = [['VM', 'Powerstate', 'CPUs', 'Memory', 'Cluster', 'Host']];
  const vHost: (string | number)[][] = [['Host', 'Cluster', '# Cores', '# Memory']];
  for (const cluster of clusters) {
    const host = (at: number) => `${cluster.name}-H${at % cluster.hosts}`;
    for (let at = 0; at < cluster.hosts; at++)
      vHost.push([host(at), cluster.name, 64, cluster.hostGib * 1024]);
    for (let at = 0; at < cluster.vms; at++)
      vInfo.push([
        `${cluster.name}-VM${at}`,
        'poweredOn',
        2,
        (sizes[at % 7] ?? 0) * 1024,
        cluster.name,
        host(at),
      ]);
  }
  return writeWorkbook(name, { vInfo, vHost });
}

void test('a workbook gives the report of the command line, for all clusters or a chosen one', async () => {
  const book = rvtools('three clusters.xlsx', [
    { name: 'Prod', hosts: 3, vms: 16, hostGib: 96 },
    { name: 'Test', hosts: 2, vms: 4, hostGib: 64 },
    { name: 'DMZ', hosts: 2, vms: 7, hostGib: 64 },
  ]);
  await open(async (planner, lab) => {
    const { page } = planner;
    await assertAccessible(page);
    await planner.drop(book);
    assert.equal(comparable(await saveReport(planner, lab)), commandReport(book));
    assert.deepEqual(await page.locator('.report > table td:first-child').allTextContents(), [
      'DMZ',
      'Prod',
      'Test',
    ]);
    await assertAccessible(page);
    await page.getByLabel('Prod (16 VMs, 3 hosts)').check();
    assert.equal(comparable(await saveReport(planner, lab)), commandReport(book, '--cluster', 'Prod'));
    assert.equal(await page.locator('.summary > ol li:not(.open)').count(), 6);

    await planner.enter('Growth of VM memory', 'much');
    assert.match(await planner.failure(), /^“Growth of VM memory”: expected a percentage/);
    await assertAccessible(page);
    await planner.enter('Growth of VM memory', '30%');
    await planner.enter('More or fewer hosts', '+1');
    // So many small VMs outgrow the first limits of the page's worlds.
    await planner.enter('Memory of a new VM', '128 MB');
    const saved = await saveReport(planner, lab);
    const options = ['--cluster', 'Prod', '--growth', '30%', '--hosts', '+1', '--headroom', '128MiB'];
    assert.equal(comparable(saved), commandReport(book, ...options));
    assert.match(readFileSync(saved, 'utf8'), /[1-9]\d\d more VMs of 128 MiB fit/);
    for (const group of await page.locator('details:not([open]) summary').elementHandles())
      await group.click();
    await assertAccessible(page);
  });
  await visit(pathToFileURL(join(folder, 'cluster-report.html')).href, {}, ({ page }) =>
    assertAccessible(page),
  );
});

void test('a host that is down or in maintenance gives the verdicts of the command line', () =>
  open(async (planner, lab) => {
    const rows = ['A,HV1', 'B,HV2', 'C,HV4'].map((vm) => `${vm},Running,70 GB\n`);
    const vms = writeInput(
      'vms.csv',
      `Name,ComputerName,State,MemoryAssigned\n${rows.join('')}D,HV3,Running,8 GB\n`,
    );
    for (const [state, repair] of [
      ['Down', 'bring HV3 back'],
      ['Maintenance', 'resume HV3'],
    ]) {
      const hosts = writeInput(
        `hosts-${state}.csv`,
        `Name,MemoryCapacity,State\nHV1,128 GB,Up\nHV2,128 GB,Up\nHV3,128 GB,${state}\nHV4,128 GB,Up\n`,
      );
      await planner.choose(vms, hosts);
      assert.equal(comparable(await saveReport(planner, lab)), commandReport(vms, hosts));
      const report = await planner.page.locator('.report').innerText();
      assert.match(report, /Not N\+1/);
      assert.match(report, new RegExp(`What to do\\s+Before you buy anything, ${repair}, and ask again`));
    }
  }));

void test('an overcommitted workbook is planned as a move to Hyper-V', () =>
  open(async (planner, lab) => {
    const book = rvtools('overcommitted.xlsx', [
      { name: 'Prod', hosts: 3, vms: 28, hostGib: 96 },
      { name: 'Test', hosts: 7, vms: 21, hostGib: 80 },
      { name: 'DMZ', hosts: 2, vms: 4, hostGib: 64 },
    ]);
    await planner.choose(book);
    assert.equal(comparable(await saveReport(planner, lab)), commandReport(book));
    const report = await planner.page.locator('.report').innerText();
    assert.match(report, /^3 clusters: the move from VMware to Hyper-V/);
    assert.match(report, /Not N\+1: \d+ VMs cannot start[^]*fit once VMs move/);
    assert.doesNotMatch(report, /No answer|Correct the|Get-VM|Move-Cluster/);
    await assertAccessible(planner.page);
  }));

void test('the first advice warns of the processor load, and clusters of one name stay apart', () =>
  open(async (planner) => {
    const sheets = (name: string) =>
      [`${name}-vinfo.csv`, `${name}-vhost.csv`].map((file) =>
        writeInput(file, readFileSync(source(`tests/vectors/refuted/${file}`))),
      );
    await planner.choose(...sheets('busy'));
    assert.match(await planner.report(), /What to do\s+Measure the processor load.* 150 %/);
    await planner.choose(...sheets('same-name'));
    assert.match(await planner.report(), /^2 clusters/);
    await planner.page.getByLabel('Lima/Cluster01 (10 VMs, 2 hosts)').check();
    assert.match(await planner.report(), /^Cluster01 with today's 2 hosts[^]*Not N\+1/);
  }));

void test("the sample, the collector's file and every field of the form work", () =>
  open(async (planner, lab) => {
    const { page } = planner;
    const script = await lab.download(() => planner.click('Export-WsfcsimInventory.ps1'));
    assert.deepEqual(
      readFileSync(script),
      readFileSync(source('clients/collector/Export-WsfcsimInventory.ps1')),
    );
    await page.locator('main').getByText('About this page').click();
    const libcsv = readFileSync(await lab.download(() => planner.click('source of libcsv')), 'utf8');
    assert.match(libcsv, /GNU LESSER GENERAL PUBLIC LICENSE[^]*csv_parse/);
    await planner.click('Show a sample');
    await planner.finished();
    assert.equal(await page.locator('.answer').count(), 6);
    assert.match(await page.locator('.action').first().innerText(), /live-migrate 1 VM/);
    const pages = (await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g) ?? [];
    assert.ok(pages.length > 0 && pages.length <= 4, `${pages.length} pages`);
    await assertAccessible(page);
    await page.emulateMedia({ media: 'print' });
    assert.ok(await page.locator('aside').isHidden());
    await page.emulateMedia({ media: 'screen' });

    copyFileSync(source('tests/vectors/inventory/version-1.json'), join(folder, 'inventory.json'));
    await planner.drop('inventory.json');
    assert.equal(comparable(await saveReport(planner, lab)), commandReport('inventory.json'));

    for (const { option, example, choices = {} } of FIELD_GROUPS.flatMap(({ fields }) => fields)) {
      const value = example?.replace(' ', '') ?? Object.keys(choices).at(-1);
      const { stderr } = whatif('missing.csv', '--all', option, ...(value === undefined ? [] : [value]));
      assert.match(stderr, /missing\.csv/, option);
    }
  }, DESKTOP));

void test('the page asks for what the files lack', () =>
  open(async (planner, lab) => {
    const { page } = planner;
    await planner.choose(writeInput('list.csv', 'Gerät,Größe in GB,Rechenwerke\nA,60,32\nB,50,32\nC,4,32\n'));
    assert.match(await planner.failure(), /^list.csv: expected a name column/);
    await assertAccessible(page);
    await page.locator('main').getByLabel('Gerät').selectOption('Name');
    await page.locator('main').getByLabel('Größe in GB').selectOption('Memory');
    await page.locator('main').getByText('3 VMs').waitFor();
    await assertAccessible(page);
    await page.getByLabel('Memory of a host').fill('128');
    await planner.click('Make the report');
    await page.getByText('Buy 2 hosts with 128 GiB.').waitFor();
    await planner.assign('list.csv', 'Rechenwerke', 'Processors');
    await planner.enter('Virtual per logical CPU', '1');
    await page.getByLabel('Logical processors of a host').fill('32');
    await planner.click('Make the report');
    await page.getByText('Buy 4 hosts with 128 GiB and 32 logical processors.').waitFor();
    const columns = ['Gerät=name', 'Größe in GB=memory', 'Rechenwerke=processors'].flatMap((text) => [
      '--column',
      text,
    ]);
    assert.equal(
      comparable(await saveReport(planner, lab)),
      commandReport(
        'list.csv',
        ...columns,
        '--host-memory',
        '128GiB',
        '--host-processors',
        '32',
        '--processor-ratio',
        '1',
      ),
    );

    await planner.choose(writeInput('vms.csv', 'VM,Host,MemoryGB\nA,H1,8\nB,H9,8\n'));
    await page.getByLabel('Today’s hosts have this much').check();
    await page.getByLabel('Memory of a host').fill('32');
    await planner.click('Make the report');
    assert.match(await planner.report(), /today's 2 hosts of 32 GiB each/);
    assert.doesNotMatch(await page.locator('#page').innerText(), /--[a-z]/);
  }));

void test('bad files get the messages of the command line, and names stay text', () =>
  open(async (planner) => {
    const good = readFileSync(
      join(folder, rvtools('good.xlsx', [{ name: 'A', hosts: 2, vms: 4, hostGib: 64 }])),
    );
    const encrypted = Buffer.concat([
      Buffer.from('d0cf11e0', 'hex'),
      Buffer.from('EncryptedPackage', 'utf16le'),
    ]);
    truncateSync(join(folder, writeInput('huge.csv', '')), 5 * 2 ** 30);
    for (const name of [
      writeInput('cut.xlsx', good.subarray(0, good.length - 40)),
      writeInput('altered.xlsx', Buffer.from(good).fill(7, 90, 110)),
      writeInput('encrypted.xlsx', encrypted),
      'huge.csv',
      writeInput('empty.csv', ''),
      writeInput('quote.csv', 'VM,Host,MemoryGB\n"A,H1,4\n'),
      writeInput('<img src=x>.json', '[{"Name": "A",'),
    ]) {
      await planner.choose(name);
      assert.equal(
        `wsfcsim: whatif: ${await planner.failure()}\n`,
        whatif(name, '--all').stderr.replace(/; --table .* leaves it out$/m, ''),
      );
    }
    const markup = '<img src=x onerror=a()>';
    await planner.choose(
      writeInput('<i>vms.csv', `VM,Host,MemoryGB\n${markup},H1,50\nB,H2,50\n`),
      writeInput('hosts.csv', 'Host,MemoryGB\nH1,64\nH2,64\n'),
    );
    await planner.finished();
    assert.ok((await planner.page.locator('.report').innerText()).includes(markup));
    assert.equal(await planner.page.locator('#page :is(img, i)').count(), 0);
  }));

void test('1,000 VMs stay within the limits, and the work can be stopped', (context) =>
  open(async (planner) => {
    const { page } = planner;
    assert.ok(statSync(fileURLToPath(url)).size <= 5_000_000);
    const book = rvtools('large.xlsx', [{ name: 'Prod', hosts: 16, vms: 1000, hostGib: 768 }]);
    const began = Date.now();
    await planner.choose(book);
    await page.locator('.summary :is(.good, .doubtful)').first().waitFor();
    context.diagnostic(`first verdict after ${Date.now() - began} ms`);
    await page.getByRole('status').filter({ hasText: 'Question 6 of 6' }).waitFor({ timeout: 300_000 });
    await page.getByText(/^\d+ of \d+ trials$/).waitFor();
    await assertAccessible(page);
    await Promise.all([
      ...page.workers().map((worker) => worker.waitForEvent('close')),
      planner.click('Stop'),
    ]);
    await planner.finished();
    assert.equal(await page.locator('.summary .open').count(), 1);
    const bytes = Number(await page.locator('body').getAttribute('data-memory-bytes'));
    context.diagnostic(`${Math.round(bytes / 1e6)} MB of WebAssembly memory`);
    assert.ok(bytes < 400e6);
  }));

void test('the content security policy forbids requests', async () => {
  let blocked: unknown;
  // `visit` fails because the policy was applied. The address leads nowhere even without it.
  const attempt = open(async ({ page }) => {
    blocked = await page.evaluate(() =>
      fetch('data:,text').then(
        () => false,
        () => true,
      ),
    );
  });
  await assert.rejects(attempt, /Content Security Policy/);
  assert.equal(blocked, true);
  const policy = /Content-Security-Policy" content="([^"]*)"/.exec(readFileSync(fileURLToPath(url), 'utf8'));
  assert.equal(
    policy?.[1]?.replace(/ 'sha256-[^']*'/g, ''),
    "default-src 'none'; script-src 'wasm-unsafe-eval'; style-src; img-src data:; worker-src blob:; " +
      "base-uri 'none'; form-action 'none'",
  );
});

void test('the sample is read where workers cannot read files, and the end is announced', () =>
  visit(url, { viewport: SMALL_LAPTOP, before: breakFileReaderOfWorkers }, async ({ page }) => {
    const planner = new PlannerPage(page);
    await planner.click('Show a sample');
    await planner.finished();
    assert.equal(await page.locator('#failure').count(), 0);
    await page.getByRole('status').filter({ hasText: 'The report is finished.' }).waitFor();
    truncateSync(join(folder, writeInput('huge.csv', 'Name,Memory\n')), 70 << 20);
    await planner.choose('huge.csv');
    assert.match(await planner.failure(), /huge.csv: .*Safari/);
    assert.equal(await page.getByText('The report is finished.').count(), 0);
  }));

void test('a planner page that cannot start says what to do', () => assertSaysWhatToDo(url));
