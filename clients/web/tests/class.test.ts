// What a class needs: one file for all labs, the trainer's table, links, examinations, and two tabs.
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { unzipSync } from 'node:zlib';
import type { Contents } from '../source/connection.ts';
import { assertAccessible, assertTidy } from './appearance.ts';
import { folder, gradesOf, type LabPage, setting, visit, writePage } from './lab_page.ts';
import { clusterButton, LOW, OpenDialog, openDialog } from './open_dialog.ts';

const own = join(folder, 'own');
mkdirSync(own);
for (const node of ['A', 'B'])
  writeFileSync(
    join(own, `pause-${node}.scn`),
    `host A memory=8GiB\nhost B memory=8GiB\nNew-Cluster -Name L -Node A,B\ntask "Pause ${node}."
hint "Suspend it."\nSuspend-ClusterNode ${node}\ncheck node ${node} State Paused\ncheck never node ${node} State Down\n`,
  );
const course = writePage('own.html', own);
const builtIn = writePage('labs.html');

function grade(...words: string[]): string {
  return gradesOf('--labs', own, ...words);
}

function classTable(...files: string[]): string {
  return grade('--by-trainee', ...files).replaceAll('"', '');
}

async function solve(lab: LabPage, node: string): Promise<void> {
  await lab.run(`Suspend-ClusterNode ${node}`);
  await lab.page.getByText('Lab solved').waitFor();
}

void test('one file holds all labs, with the attempts that solved them', () =>
  visit(`${course}#lab=pause-A`, {}, async (lab) => {
    await lab.loaded();
    await lab.button(/^Hint/).click();
    await lab.page.getByText('Hint 1.').waitFor();
    await solve(lab, 'A');
    await lab.run('Resume-ClusterNode A');
    await lab.open(/Pause B/);
    await lab.run('Suspend-ClusterNode A');
    const file = await lab.submitAll('<b>Zoë</b>');
    assert.match(classTable(file), /^<b>Zoë<\/b>,1,solved, 1 hint,not solved, 1 of 2,,/m);

    await lab.open(/Pause A/);
    await lab.page.getByText('You solved this lab in another attempt').waitFor();
    await lab.button('Course').click();
    await lab.button('Submit all labs').click();
    const buttons = lab.page.getByRole('dialog', { name: 'Submit your work' }).locator('form button');
    assert.equal(await buttons.innerText(), 'Download all labs (2)'); // it is the only one
    await lab.page.keyboard.press('Escape');
    await lab.button('Submit').click();
    assert.equal(await buttons.last().innerText(), 'Download the submission'); // Enter takes all labs
    await assertTidy(lab.page);
    await assertAccessible(lab.page);
    await lab.page
      .getByRole('dialog')
      .getByRole('button', { name: /^Return to/ })
      .click();
    await lab.page.getByText('Lab solved').waitFor();
    await lab.loaded();
    await lab.page.reload();
    await lab.page.getByText('Lab solved').waitFor();

    grade('--by-trainee', file, '--out', 'own.html.html');
    await lab.page.goto(pathToFileURL(join(folder, 'own.html.html')).href);
    assert.equal(await lab.page.getByRole('rowheader').first().innerText(), '<b>Zoë</b>');
    await assertAccessible(lab.page);
  }));

async function buildClusterWithMouse(lab: LabPage): Promise<void> {
  let dialog = new OpenDialog(lab);
  await lab.button('Create cluster…').click();
  await dialog.field('HV03').uncheck();
  await dialog.field('Cluster name').fill('HVC01');
  await dialog.field('IP address').fill('10.0.10.50');
  await dialog.press('Create');
  await dialog.element.getByText('Done.').waitFor();
  await dialog.element.getByRole('button', { name: 'Close' }).first().click();

  dialog = await openDialog(lab, clusterButton(lab, 'HVC01'), 'Configure quorum…');
  await dialog.field('Witness').selectOption('File share witness');
  await dialog.field('File share path').fill('\\\\NAS01\\Witness');
  await dialog.closeWith('OK');

  dialog = await openDialog(lab, lab.node('HV03').getByRole('button'), 'Add to the cluster…');
  await dialog.closeWith('Add');
}

void test('a lab solved with the mouse and one solved in the console reach the table of the class', () =>
  visit(`${builtIn}#lab=build-a-cluster`, { viewport: LOW }, async (lab) => {
    await lab.loaded();
    await lab.setSpeed(600);
    await buildClusterWithMouse(lab);
    await lab.page.getByText('Lab solved').waitFor();

    await lab.open(/Find out why every drain is refused/);
    assert.match(await lab.run('Suspend-ClusterNode HV01 -Drain'), /5987/);
    await lab.run(`$drive = Get-PhysicalDisk | ? { $_.HealthStatus -ne 'Healthy' }`);
    await lab.run('$drive | Disable-StorageMaintenanceMode');
    await lab.run(`while ((Get-VirtualDisk).HealthStatus -ne 'Healthy') { Start-Sleep 60 }`);
    await lab.run('Suspend-ClusterNode HV01 -Drain -Wait');
    await lab.page.getByText('Lab solved').waitFor();

    const table = classTable(await lab.submitAll('Ann Lee'));
    assert.match(table, /^Trainee,LabsSolved,build-a-cluster,a-drain-that-storage-refuses,/);
    assert.match(table, /^Ann Lee,2,solved,solved,,/m);
  }));

void test('a link opens one lab, and the address follows the trainee', () =>
  visit(`${course}#lab=2`, {}, async (lab) => {
    await lab.page.getByText('Pause B.').waitFor();
    assert.ok(!(await lab.page.getByRole('dialog').isVisible()));
    await lab.open(/Pause A/);
    assert.equal(lab.page.url(), `${course}#lab=pause-A`);
    await lab.page.goto(`${course}#lab=PAUSE-b`);
    await lab.page.getByText('Pause B.').waitFor();
    await lab.page.goto(`${course}#lab=<i>x`);
    await lab.page.getByText('The link names "<i>x", but this page has no such lab.').waitFor();
  }));

void test('labs that are solved in two tabs both stay solved', () =>
  visit(`${course}#lab=pause-A`, {}, async (first) => {
    await first.loaded();
    const second = await first.newTab(`${course}#lab=pause-B`);
    await solve(first, 'A');
    const hasSolved = (name: string): boolean =>
      Object.keys(localStorage).some((key) => key.startsWith(`wsfcsim:solving:lab:${name}:`));
    await second.page.waitForFunction(hasSolved, 'pause-A');
    await solve(second, 'B');
    await second.button('Course').click();
    await second.page.getByText('2 of 2 solved').waitFor();
  }));

void test('an examination shows the goals, checks nothing, and is graded by the trainer', () =>
  visit(`${course}#lab=pause-A`, {}, async (practice) => {
    await practice.loaded();
    await solve(practice, 'A');
    const lab = await practice.newTab(`${writePage('own.html-exam.html', own, '--exam')}#lab=pause-A`);
    await lab.sitExam('Bob');
    await lab.panel('Task').getByText('A never becomes Down').waitFor();
    assert.match(await lab.run('Get-ClusterNode A'), /A +Up/); // the work from the course is not here
    assert.equal(await lab.button(/^(Hint|Solution)/).count(), 0);
    await lab.run('Suspend-ClusterNode A');
    assert.match(await lab.run('grade'), /an examination has no grade/);
    assert.ok(!(await lab.page.getByText('Lab solved').isVisible()));
    await assertTidy(lab.page);
    await assertAccessible(lab.page);
    await lab.open(/Pause B/);
    await lab.run('Stop-ClusterNode B');
    assert.match(classTable(await lab.submitAll('Bob')), /^Bob,0,1,solved,not solved, 0 of 2,/m);
  }));

/** The page's text, its labs without the escapes of JSON, and its embedded parts, unpacked. */
function everythingIn(url: string): { all: string; contents: Contents } {
  const html = readFileSync(fileURLToPath(url), 'utf8');
  const contents = JSON.parse(/(?<=id="contents">)[^<]*/.exec(html)?.[0] ?? '') as Contents;
  const parts = [...html.matchAll(/<script type="text\/plain"[^>]*>([^<]*)/g)].map(([, base64 = '']) => {
    const bytes = Buffer.from(base64, 'base64');
    return ([0x1f, 0x78].includes(bytes[0] ?? 0) ? unzipSync(bytes) : bytes).toString('utf8');
  });
  assert.ok(
    parts.some((part) => part.includes('Suspend-ClusterNode')),
    'the engine was not unpacked',
  );
  return { all: [html, ...contents.sources.map(({ text }) => text), ...parts].join('\n'), contents };
}

void test('course.txt gives the page its title', () => {
  const own = join(folder, 'titled');
  mkdirSync(own);
  copyFileSync(join(setting('WSFCSIM_SOURCE'), 'scenarios/labs/the-wrong-vote.scn'), join(own, 'one.scn'));
  writeFileSync(join(own, 'course.txt'), 'title "Votes <b>& more"\none\n');
  return visit(writePage('titled.html', own, '--exam'), {}, async (lab) => {
    await lab.sitExam('Ann');
    await lab.page.getByRole('dialog', { name: 'Votes <b>& more' }).waitFor();
    assert.equal(await lab.page.title(), 'Votes <b>& more');
  });
});

void test('the file of an examination has no hint, solution, explanation or check', () => {
  const labs = join(setting('WSFCSIM_SOURCE'), 'scenarios/labs');
  const exam = everythingIn(writePage('exam.html', '--exam'));
  const practice = everythingIn(builtIn);
  const texts = readdirSync(labs).flatMap((name) =>
    [...readFileSync(join(labs, name), 'utf8').matchAll(/^(?:hint|explanation) "(.{30,})"$/gm)].map(
      ([, text = '']) => text,
    ),
  );
  assert.ok(texts.length > 200 && texts.every((text) => practice.all.includes(text)));
  assert.deepEqual(
    texts.filter((text) => exam.all.includes(text)),
    [],
  );
  for (const { kind, name, text, goals = [] } of exam.contents.sources) {
    assert.doesNotMatch(text, /^\s*(check|hint|explanation|link) /m, name);
    if (kind !== 'lab') continue;
    assert.ok(goals.length > 0, name);
    const afterTask = text.slice(text.search(/^task /m)).trim();
    for (const line of afterTask.split('\n')) assert.match(line, /^(task|permit|hide|needs|exam) /, name);
  }
});
