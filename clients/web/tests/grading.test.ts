// A trainer grades a class in the page, and gets what `wsfcsim lab grade` writes. If PICTURES names a folder,
// it receives a picture of the results.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { assertAccessible, assertTidy } from './appearance.ts';
import { folder, type LabPage, setting, visit, writePage } from './lab_page.ts';
import { takePicture } from './open_dialog.ts';
import { solve, writeLabs } from './own_labs.ts';

const course = writePage('labs.html');

function released(version: string, path: string, name = `${version}-${basename(path)}`): string {
  copyFileSync(
    join(setting('WSFCSIM_SOURCE'), `tests/vectors/release-${version}/labs`, path),
    join(folder, name),
  );
  return name;
}

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return name;
}

async function drop({ page }: LabPage, names: string[]): Promise<void> {
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: names.map((name) => join(folder, name)), dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await browser.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data });
}

async function assertAsCommandLine(lab: LabPage, ...words: string[]): Promise<void> {
  for (const [button, out, ...options] of [
    ['Save as CSV', 'trainees.csv', '--by-trainee'],
    ['Save as CSV by submission', 'rows.csv'],
    ['Save as HTML', 'trainees.html', '--by-trainee'],
  ] as const) {
    const saved = await lab.download(() => lab.button(button).click());
    spawnSync(setting('WSFCSIM'), ['lab', 'grade', ...words, ...options, '--out', out], { cwd: folder });
    assert.equal(readFileSync(saved, 'utf8'), readFileSync(join(folder, out), 'utf8'));
  }
  const other = await lab.page.context().newPage();
  await other.setContent(readFileSync(join(folder, 'trainees.html'), 'utf8'));
  assert.deepEqual(
    await lab.panel('Class table').locator('th, td').allTextContents(),
    await other.locator('th, td').allTextContents(),
  );
  await other.close();
}

void test('a class is solved, submitted and graded in the browser', () =>
  visit(`${course}#lab=first-live-migration`, {}, async (lab) => {
    await lab.loaded();
    const idle = basename(await lab.submit('=Idle <b>Bob</b>'));
    await lab.setSpeed(600);
    await lab.run('Move-ClusterVirtualMachineRole SQL01 -Node HV03');
    await lab.run("(Get-ClusterGroup SQL01).Description = '<b>moved</b>'");
    await lab.page.getByText('Lab solved').first().waitFor();
    const solved = basename(await lab.submit('Zoë'));
    const cut = readFileSync(join(folder, solved), 'utf8').replace('Zoë', 'Dan').slice(0, -30);
    const files = [
      solved,
      idle,
      released('0.2.0', 'built-in/solved/start-an-offline-role.txt'),
      written('cut.txt', cut),
      written('class.zip', 'PK\x03\x04'),
      written('film.mp4', ''),
    ];
    truncateSync(join(folder, 'film.mp4'), 70 << 20);
    await drop(lab, files);
    await assertAsCommandLine(lab, ...files);
    assert.equal(await lab.page.locator('td.solved').count(), 2);
    await lab.page.getByRole('combobox', { name: 'Trainee' }).selectOption('Zoë');
    assert.match(await lab.page.locator('.grades pre').innerText(), /Move-Cluster.*<b>moved<\/b>/s);
    assert.equal(await lab.page.locator('.grades b').count(), 0);
    await lab.page.setViewportSize({ width: 1366, height: 1000 });
    if (process.env.PICTURES !== undefined)
      await lab.page.screenshot({ path: join(process.env.PICTURES, 'grading.png') });
    await assertTidy(lab.page);
    await assertAccessible(lab.page);
  }));

void test('a folder with the whole course of earlier releases', () =>
  visit(course, {}, async (lab) => {
    for (const version of ['0.3.0', '0.4.0']) {
      mkdirSync(join(folder, 'class', version), { recursive: true });
      released(version, 'course.txt', `class/${version}/course.txt`);
    }
    const answers = readFileSync(join(folder, released('0.4.0', 'answers.txt')), 'utf8');
    written('class/answers.txt', `wsfcsim course 1\ntrainee: Right and wrong\nlabs: 390\n\n${answers}`);
    await lab.button('Grade a class').click();
    const [chooser] = await Promise.all([
      lab.page.waitForEvent('filechooser'),
      lab.button('Choose a folder').click(),
    ]);
    await Promise.all([
      lab.page.getByText(/Grading file \d of 3/).waitFor(),
      chooser.setFiles(join(folder, 'class')),
    ]);
    await assertAsCommandLine(lab, 'class');
  }));

void test("an examination is graded on the ordinary page, with the trainer's labs", async () => {
  // These are more VMs than the first limits of the page allow.
  const vms = Array.from({ length: 140 }, (_, at) => `vm V${at} on A memory=1GiB\n`).join('');
  const part = written('hosts.scn', `host A memory=512GiB\nhost B memory=8GiB\n${vms}`);
  const own = written(
    'pause.scn',
    'include hosts.scn\nNew-Cluster -Name L -Node A,B\ntask "Pause B."\ncheck node B State Paused\n',
  );
  const files = [released('0.4.0', 'exam-submission.txt')];
  await visit(writePage('exam.html', '--exam', own), {}, async (lab) => {
    await lab.sitExam('Eve');
    await lab.page.locator('.modules').waitFor();
    assert.equal(await lab.button('Grade a class').count(), 0);
    await lab.open(/Pause/);
    await lab.run('Suspend-ClusterNode B');
    files.push(basename(await lab.submitAll('Eve')));
  });
  await visit(course, {}, async (lab) => {
    await lab.loaded();
    await drop(lab, files);
    await lab.page.getByRole('cell', { name: 'unknown lab' }).first().waitFor();
    await lab.page.getByRole('cell', { name: "add the lab's file (.scn)" }).first().waitFor();
    const exam = released('0.2.0', '../move.scn', 'move.scn');
    await drop(lab, [own, part, exam]);
    await lab.page.getByText('Graded with your labs: move.scn, pause.scn').waitFor();
    await assertAsCommandLine(lab, ...files, '--labs', exam, '--labs', own);
    await drop(lab, [
      written('broken.scn', 'task'),
      written('saved.scn', 'host A memory=8GiB\ntask "Wait."\n'),
      released('0.2.0', 'from-a-server.txt'),
      released('0.2.0', 'course/changed.scn', 'changed.scn'),
    ]);
    for (const name of [/broken.scn:1: /, /saved.scn: this is a saved session/, /work on a server/])
      await lab.page.getByRole('cell', { name }).first().waitFor();
    assert.equal(await lab.page.locator('td.solved').count(), 2);
  });
});

async function assertSolved(lab: LabPage, count: number): Promise<void> {
  await lab.page.getByText(/^Grading file/).waitFor({ state: 'detached' });
  await lab.page
    .locator('td.solved')
    .nth(count - 1)
    .waitFor();
  assert.equal(await lab.page.locator('td.solved').count(), count);
}

void test('a dropped lab adds a version, and never takes one away', async () => {
  const own = writeLabs('own', { lab1: 'A' });
  const handedIn = join(folder, 'handed-in');
  mkdirSync(handedIn);
  for (const [url, line] of [
    [`${course}#lab=first-live-migration`, 'Move-ClusterVirtualMachineRole SQL01 -Node HV03'],
    [`${writePage('own.html', own)}#lab=lab1`, 'Suspend-ClusterNode A'],
  ] as const)
    await visit(url, {}, async (lab) => {
      await lab.loaded();
      await lab.setSpeed(600);
      await lab.run(line);
      await lab.submit('Ann', handedIn);
      await lab.run('check within 1h');
      await lab.download(() => lab.button('Save as scenario').click(), handedIn);
    });
  await visit(course, {}, async (lab) => {
    await lab.loaded();
    await drop(lab, ['own/lab1.scn']);
    await drop(
      lab,
      readdirSync(handedIn).map((name) => `handed-in/${name}`),
    );
    await lab.page.getByText(/Graded with your labs: .*lab1.scn \(an earlier copy\)/).waitFor();
    await assertSolved(lab, 2);
    assert.equal(await lab.page.getByText('other version').count(), 0);
  });
});

void test('a dropped folder is read, files count once, and names and titles stay in sight', () =>
  visit(`${writePage('pause.html', writeLabs('pause', { lab1: 'A' }))}#lab=lab1`, {}, async (lab) => {
    await lab.loaded();
    await solve(lab, 'A');
    const one = readFileSync(await lab.submit('Ann'), 'utf8');
    mkdirSync(join(folder, 'room/late'), { recursive: true });
    for (let number = 10; number < 34; number++) {
      const labs = Array.from({ length: 20 }, (_, at) =>
        one.replace('lab: lab1', `lab: gone${at}`).replace(/digest: .{4}/, 'digest: 0000'),
      );
      written(
        `room/${number < 20 ? 'late/' : ''}${number}.txt`,
        `wsfcsim course 1\ntrainee: T${number}\nlabs: 21\n\n${[one, ...labs].join('\n')}`,
      );
    }
    await drop(lab, ['room']);
    await assertAsCommandLine(lab, 'room', '--labs', 'pause');
    await drop(lab, ['room', 'room/20.txt']);
    await assertSolved(lab, 24);
    await lab.button('Remove 24 files').waitFor();

    const table = lab.panel('Class table');
    await table.evaluate((section) => section.scrollTo(600, 200));
    await takePicture(lab, 'large-class');
    const box = await table.boundingBox();
    assert.ok(await table.evaluate((section) => section.scrollLeft > 0 && section.scrollTop > 0));
    assert.equal((await table.getByRole('rowheader').nth(10).boundingBox())?.x, box?.x);
    assert.equal((await table.getByRole('columnheader').nth(9).boundingBox())?.y, box?.y);
  }));
