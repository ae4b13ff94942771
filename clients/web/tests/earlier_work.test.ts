// The page continues what earlier releases stored, also after their labs were reworded, changed, renamed or removed.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Contents } from '../source/connection.ts';
import { assertTidy } from './appearance.ts';
import { folder, gradesOf, type LabPage, servePages, setting, visit, writePage } from './lab_page.ts';

const VECTORS = join(setting('WSFCSIM_SOURCE'), 'tests/vectors/release-0.2.0/labs');
const NOTICE = 'your work in another version of this lab';
const CONTENTS = /(?<=id="contents">)[^<]*/;
const nextCourse = writePage('next.html', join(setting('WSFCSIM_SOURCE'), 'tests/labs/next_release'));

/** Opens a page in a browser that has this storage, by default one of 0.2.0, after `edit` has changed its JSON. */
function visitWith(
  url: string,
  storage: string,
  use: (lab: LabPage) => Promise<void>,
  edit = (json: string): string => json,
): Promise<void> {
  const items = JSON.parse(edit(readFileSync(resolve(VECTORS, storage), 'utf8'))) as Record<string, string>;
  return visit(url, {}, async (lab) => {
    await lab.loaded();
    // Chromium at times gives a load of a local file a separate, empty storage, so each storage is filled once.
    // The page itself must then bring back its newer work.
    await lab.page.addInitScript((stored) => {
      if (localStorage.getItem('restored') !== null) return;
      localStorage.clear();
      for (const [key, value] of Object.entries(stored)) localStorage.setItem(key, value);
      localStorage.setItem('restored', 'yes');
    }, items);
    // 0.2.0 put no link into the address.
    const firstLoad = await lab.page.addInitScript(() => history.replaceState(null, '', '#'));
    await lab.page.reload();
    await firstLoad.dispose();
    await lab.arrive();
    await use(lab);
  });
}

/** Adds the labs of 0.2.0 as earlier versions, as `lab page` does for the built-in course. */
function withEarlierLabs(url: string): string {
  const html = readFileSync(fileURLToPath(url), 'utf8');
  const contentsOf = (page: string): Contents => JSON.parse(CONTENTS.exec(page)?.[0] ?? '') as Contents;
  const released = readFileSync(fileURLToPath(writePage('released.html', join(VECTORS, 'course'))), 'utf8');
  const contents = contentsOf(html);
  for (const source of contentsOf(released).sources)
    if (source.kind === 'lab' && source.name !== 'reworded')
      contents.sources.push({ ...source, earlier: true });
  const path = join(folder, 'with-earlier.html');
  writeFileSync(
    path,
    html.replace(CONTENTS, () => JSON.stringify(contents)),
  );
  return pathToFileURL(path).href;
}

async function assertState(lab: LabPage, node: string, state: string): Promise<void> {
  assert.match(await lab.run(`Get-ClusterNode ${node}`), new RegExp(`${node} +${state}`));
}

async function downloaded(lab: LabPage, button: string | RegExp): Promise<string> {
  return readFileSync(await lab.download(() => lab.button(button).click()), 'utf8');
}

/** Work in another version of a lab becomes a submission. */
async function submitted(lab: LabPage, button: string | RegExp): Promise<string> {
  await lab.button(button).click();
  await lab.giveName('Ann');
  return downloaded(lab, 'Download the submission');
}

void test('work of 0.2.0 in the built-in course continues', () =>
  visitWith(writePage('course.html'), 'browser-built-in.json', async (lab) => {
    // After this lab has changed, the work is in its earlier version.
    if (await lab.page.getByText(NOTICE).isVisible()) {
      await lab.button('Continue in the earlier version').click();
      await lab.loaded();
    }
    await assertState(lab, 'NODE1', 'Paused');
    await lab.tile('NODE2', 'VM4').waitFor();
    await lab.open(/Two nodes and one/);
    await assertState(lab, 'NODE2', 'Paused');
    const file = readFileSync(await lab.submitAll('Ann'), 'utf8');
    assert.match(
      file,
      /^labs: 1\n.*^lab: drain-before-a-reboot\n.*Suspend-ClusterNode.*^result: not solved/ms,
    );
  }));

void test('work that the page of 0.11.0 stored continues, and its solving attempt is handed in', () =>
  visitWith(writePage('course.html'), '../../release-0.11.0/labs/browser.json', async (lab) => {
    await lab.page
      .getByText('Your work is from wsfcsim 0.11.0. It was repeated under the rules of')
      .waitFor();
    await assertTidy(lab.page);
    await lab.tile('NODE2', 'VM4').waitFor();
    await lab.setSpeed(600);
    await lab.run('Restart-Computer NODE1 -Force -Wait');
    await lab.run('Resume-ClusterNode NODE1');
    await lab.page.getByText('Lab solved').waitFor();
    await lab.page.reload();
    await lab.page.getByText('Lab solved').waitFor();
    assert.ok(!(await lab.page.getByText('Your work is from').isVisible()));

    const grades = gradesOf(await lab.submitAll('Ann'));
    assert.match(grades, /^Ann +start-an-offline-role +solved .* made by 0\.11\.0, /m);
    assert.match(grades, /^Ann +drain-before-a-reboot +solved +7 of 7 +1 +no +-$/m);
    await lab.open(/Two nodes and one/);
    await assertState(lab, 'NODE2', 'Paused');
    await lab.button('Course').click();
    assert.match(
      await submitted(lab, /^drain-before-a-reboot/),
      /^wsfcsim submission 1\n.*^program: 0\.11\.0\n.* {2}Suspend-ClusterNode/ms,
    );
  }));

void test('work that the page of 0.12.0 stored continues, with the help that counts', () =>
  visitWith(writePage('course.html'), '../../release-0.12.0/labs/browser.json', async (lab) => {
    await lab.tile('NODE2', 'VM4').waitFor();
    await lab.setSpeed(600);
    await lab.run('Restart-Computer NODE1 -Force -Wait');
    await lab.run('Resume-ClusterNode NODE1');
    await lab.page.getByText('Lab solved').waitFor();

    // Ann saw a hint in the attempt before the solving one, and the solution in the attempt after it.
    await lab.open(/ 1\. /);
    await lab.page.getByText('You solved this lab in another attempt').waitFor();
    await lab.run('Start-ClusterGroup INTRANET');
    await lab.page.getByText('Lab solved').waitFor();
    const grades = gradesOf(await lab.submitAll('Ann'));
    assert.match(grades, /^Ann +start-an-offline-role +solved +1 of 1 +1 +no/m);
    assert.match(grades, /^Ann +drain-before-a-reboot +solved +7 of 7 +1 +no/m);
    await lab.open(/Two nodes and one/);
    await assertState(lab, 'NODE2', 'Paused');
  }));

/** The storage of a trainee who has solved this lab with the recorded work of 0.3.0. Returns its path. */
function storageOfRecordedWork(name: string): string {
  const recorded = readFileSync(join(VECTORS, '../../release-0.3.0/labs/browser-work.txt'), 'utf8');
  const work = new RegExp(`^${name} solved\\n(.*?\\n)\\n`, 'ms').exec(recorded)?.[1] ?? '';
  const key = `lab:${name}:${/\n(\w+) /.exec(work)?.[1] ?? ''}`;
  const clock = { mode: 'paused', speed: 5 }; // waiting longer would solve the lab under today's rules too
  const values = {
    opened: key,
    solved: [name],
    [`clock:${key}`]: clock,
    [`work:${key}`]: work,
    [`solving:${key}`]: work,
  };
  const items = Object.entries(values).map(([item, value]) => [
    `wsfcsim:${item}`,
    JSON.stringify({ time: 1, value }),
  ]);
  const path = join(folder, 'recorded.json');
  writeFileSync(path, JSON.stringify(Object.fromEntries(items)));
  return path;
}

void test('a lab that 0.3.0 solved stays solved, although its work no longer solves it', () =>
  visitWith(writePage('course.html'), storageOfRecordedWork('what-a-forced-start-forgets'), async (lab) => {
    await lab.page.getByText('Your work is from wsfcsim 0.3.0.').waitFor();
    await lab.page.getByText('You solved this lab in another attempt').waitFor();
    await assertTidy(lab.page);
    await assertState(lab, 'NODE3', 'Up');
    const grades = gradesOf(await lab.submitAll('Ann'));
    assert.match(grades, / not solved +2 of 4 .* made by 0\.3\.0, .*; the trainee saw: solved /);
    await lab.button('Course').click();
    await lab.page.getByText(/^1 of \d+ solved/).waitFor();
  }));

void test('a lab that 0.2.0 solved is handed in with its last attempt of that release', () =>
  visitWith(
    nextCourse,
    'browser.json',
    async (lab) => {
      await lab.restart();
      await lab.run('Suspend-ClusterNode B');
      const file = readFileSync(await lab.submitAll('Ann'), 'utf8');
      assert.match(
        file,
        /^lab: reworded\n.*\nprogram: 0\.2\.0\nhints: 1\n(.*\n){5} +90\.0+ +end\nresult: solved$/m,
      );
    },
    (json) => json.replace('[\\"renamed\\"]', '[\\"reworded\\"]'),
  ));

void test('reworded and renamed labs continue, and other work is offered as a file', () =>
  visitWith(nextCourse, 'browser.json', async (lab) => {
    await lab.page.getByText('Pause the nodes A and B.').waitFor();
    await lab.panel('Console').getByText('advance 90s').waitFor();
    await assertState(lab, 'A', 'Paused');
    await lab.restart();
    await lab.page.reload();
    await lab.loaded();
    await assertState(lab, 'A', 'Up'); // the work under the old key does not come back

    await lab.open(/The renamed lab/);
    await lab.page.getByText('Lab solved').waitFor();

    await lab.open(/The changed lab/);
    await assertState(lab, 'A', 'Up');
    assert.match(await submitted(lab, 'Download that work'), / {2}Suspend-ClusterNode A/);
    await lab.button('Close the message').first().click();
    await lab.page.reload();
    await lab.loaded();
    assert.ok(!(await lab.page.getByText(NOTICE).isVisible()));

    await lab.button('Course').click();
    assert.equal(await lab.button(/Download as a file/).count(), 4); // with two originals
    assert.match(await submitted(lab, /^removed/), / {2}Suspend-ClusterNode A/);
  }));

void test('work continues in the earlier version of a changed or removed lab', () =>
  visitWith(withEarlierLabs(nextCourse), 'browser.json', async (lab) => {
    await lab.button('Course').click();
    await lab.page.getByText('1 of 3 solved').waitFor(); // the renamed one
    assert.equal(await lab.button(/earlier version|as a file/).count(), 3); // with one original
    await assertTidy(lab.page);
    await lab.open(/The removed lab/);
    await assertState(lab, 'A', 'Paused');

    await lab.open(/2\. The changed lab/);
    await lab.run('Suspend-ClusterNode C2');
    await assertTidy(lab.page);
    await lab.button('Continue in the earlier version').click();
    await lab.loaded();
    await lab.run('Suspend-ClusterNode B');
    await lab.page.getByText('Lab solved').waitFor();
    assert.match(readFileSync(await lab.submit('Ann'), 'utf8'), /^digest: 507e60a2e73ce506$/m);
    await lab.open(/2\. The changed lab/);
    await assertState(lab, 'C2', 'Paused');
  }));

void test('work that does not replay stays available', () =>
  visitWith(
    nextCourse,
    'browser.json',
    async (lab) => {
      await lab.page.getByText('Your earlier work could not be continued').waitFor();
      await lab.run('Suspend-ClusterNode B');
      await lab.page.reload();
      await lab.loaded();
      await lab.button('Course').click();
      assert.match(await submitted(lab, /^reworded/), /^Get-ClusterNode X/m);
    },
    (json) => json.replace('+Get-ClusterNode A', '+Get-ClusterNode X'),
  ));

async function assertExamContinues(release: string): Promise<void> {
  const labs = ['first-live-migration', 'drain-before-a-reboot'].map((name) =>
    join(setting('WSFCSIM_SOURCE'), `scenarios/labs/${name}.scn`),
  );
  writePage('exam.html', '--exam', ...labs);
  // Both examinations must get the same storage.
  await visitWith(
    `${await servePages()}exam.html`,
    `../../release-${release}/labs/exam-browser.json`,
    async (lab) => {
      await assertState(lab, 'NODE1', 'Paused');
      const grades = gradesOf(await lab.submitAll('Ann Lee'));
      assert.match(grades, /^Ann Lee +first-live-migration +solved /m);
      assert.match(grades, /^Ann Lee +drain-before-a-reboot +not solved /m);

      writePage('exam.html', '--exam', labs[1] ?? '');
      await lab.page.reload();
      await lab.sitExam('Bob');
      await assertState(lab, 'NODE1', 'Up');
    },
  );
}

// Since 0.12.0, the keys have the examination's name, which today's page must derive in the same way.
for (const release of ['0.11.0', '0.12.0'])
  void test(`an examination of ${release} continues, and no other one gets its work`, () =>
    assertExamContinues(release));
