// A grade says what the trainee did, and the page shows what the cluster does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertTidy } from './appearance.ts';
import { gradesOf, type LabPage, visit, writePage } from './lab_page.ts';
import { clusterButton, openDialog, takePicture } from './open_dialog.ts';
import { solve, writeLabs } from './own_labs.ts';

const course = writePage('labs.html');
const own = writeLabs('own', { lab1: 'A', lab2: 'B' });
const ownCourse = writePage('own.html', own);

function time(lab: LabPage): Promise<string> {
  return lab.page.getByRole('timer').innerText();
}

async function showSolution(lab: LabPage): Promise<void> {
  await lab.button('Solution').click();
  await lab.button('Show the solution').click();
  await lab.page.getByText('One solution').waitFor();
}

void test('an answer in an examination counts although the trainee moves on at once', () =>
  visit(`${writePage('exam.html', '--exam')}#lab=2`, {}, async (lab) => {
    await lab.sitExam('Ann');
    await lab.button('Pause').click();
    const start = await time(lab);
    await lab.choose(lab.tile('HV01', 'SQL01'), /^Live migration/, /HV03/);
    await lab.button('Next lab').click();
    await lab.page.getByText('Lab 3 of').waitFor();
    await lab.open(/Drain a node before/);
    await lab.button('Pause').click();
    await lab.send('Restart-Computer NODE2 -Force -Wait'); // a single command needs no question
    await lab.page.getByText('The command runs').waitFor();
    assert.match(gradesOf(await lab.submitAll('Ann')), /^Ann +first-live-migration +solved +1 of 1 /m);
    await lab.open(/ 2\. /);
    assert.equal(await time(lab), start);
  }));

/** The solution of the lab waits in the console. `joint` stands between its last two commands. */
function withPastedSolution(
  joint: string,
  options: { before?: () => void },
  use: (lab: LabPage) => Promise<void>,
): Promise<void> {
  return visit(`${writePage('exam.html', '--exam')}#lab=drain-before-a-reboot`, options, async (lab) => {
    await lab.sitExam('Ann');
    await lab.button('Pause').click();
    await lab.send(
      `Suspend-ClusterNode NODE1 -Drain -Wait\nRestart-Computer NODE1 -Force -Wait${joint}Resume-ClusterNode NODE1`,
    );
    await lab.page.getByText(/[12] more after it/).waitFor();
    await use(lab);
  });
}

async function finishAndGoOn(lab: LabPage): Promise<void> {
  await lab.button('Next lab').click();
  await lab.button('Let them finish').click();
  await lab.page.getByText('Lab 16 of').waitFor();
  await lab.loaded();
}

void test('the rest of a pipeline or of pasted lines is not dropped without a question', () =>
  withPastedSolution('; ', {}, async (lab) => {
    await finishAndGoOn(lab);
    await lab.send('while ($true) { Start-Sleep 1 }');
    await lab.page.getByText('The command runs').waitFor();
    await lab.button('Next lab').click();
    await lab.button('Go on without them').click();
    await lab.page.getByText('Lab 17 of').waitFor();
    await lab.loaded();
    assert.match(gradesOf(await lab.submitAll('Ann')), /^Ann +drain-before-a-reboot +solved /m);
  }));

void test('a submission has the last of the pasted lines that were let finish', () =>
  withPastedSolution('\n', {}, async (lab) => {
    const asked = lab.page.waitForEvent('dialog');
    await lab.page.close({ runBeforeUnload: true });
    await (await asked).dismiss();
    await lab.button('Submit').click();
    await lab.giveName('Ann');
    await lab.page.keyboard.press('Enter');
    const file = await lab.download(() => lab.button('Let them finish').click());
    assert.match(gradesOf(file), /^Ann +drain-before-a-reboot +solved /m);
  }));

/** On a slow computer, time passes between taking a typed line and beginning its command. */
function slowWorkers(): void {
  const create = URL.createObjectURL.bind(URL);
  const slow = `addEventListener('message', ({ data }) => {
    for (const until = Date.now() + 1000; data.call?.name === 'run' && Date.now() < until; );
  });`;
  URL.createObjectURL = (blob: Blob) =>
    create(blob.type === 'text/javascript' ? new Blob([slow, blob], { type: blob.type }) : blob);
}

void test('a line that is typed but has not begun is not lost by leaving the lab', () =>
  withPastedSolution('\n', { before: slowWorkers }, async (lab) => {
    await finishAndGoOn(lab);
    assert.match(gradesOf(await lab.submitAll('Ann')), /^Ann +drain-before-a-reboot +solved /m);
  }));

void test('help counts until the lab is first solved, also after a restart', () =>
  visit(`${ownCourse}#lab=lab1`, {}, async (lab) => {
    await lab.loaded();
    await lab.button(/^Hint/).click();
    await showSolution(lab);
    await lab.restart();
    await lab.page.reload();
    await lab.loaded();
    await lab.restart();
    await solve(lab, 'A');
    await lab.button('Next lab').click();
    await lab.page.getByText('Pause B.').waitFor();
    await lab.loaded();
    await solve(lab, 'B');
    await showSolution(lab);
    await lab.restart();
    await lab.button(/^Hint/).click();
    await lab.page.getByText('Hint 1.').waitFor();
    await solve(lab, 'B');
    assert.match(
      gradesOf(await lab.submitAll('Ann'), '--labs', own),
      /^Ann +lab1 +solved +1 of 1 +1 +shown *\nAnn +lab2 +solved +1 of 1 +0 +no/m,
    );
  }));

void test('a ping fails over a cut link, and Auto stands after commands that change nothing', () =>
  visit(`${course}#lab=the-cable-between-two-nodes`, {}, async (lab) => {
    await lab.loaded();
    await lab.setSpeed(600);
    const start = await time(lab);
    for (const line of ['Test-Connection NODE2', 'Test-Cluster', 'Move-ClusterGroup SQL01 -Node NODE2']) {
      await lab.run(line);
      await lab.settled();
      assert.equal(await time(lab), start, line);
    }
    assert.equal(await lab.run('Test-Connection NODE3 -Quiet'), 'False');
    await lab.settled();
    assert.deepEqual([start, await time(lab)], ['00:01:00.0', '00:01:05.0']);
    await lab.run('advance 10min');
    await lab
      .panel('Task')
      .getByText(/^SQL01 did not run for [\d.]{1,4} (s|min)/)
      .waitFor();
  }));

void test('the last bar of the timeline shows where a VM runs', () =>
  visit(`${course}#lab=sandbox`, {}, async (lab) => {
    await lab.loaded();
    await lab.setSpeed(600);
    await lab.run('Set-ClusterQuorum -FileShareWitness \\\\fs1\\witness');
    await lab.run('fault host NODE1 crash');
    await lab.tile('NODE2', 'SQL01').waitFor();
    await lab.settled();
    await takePicture(lab, 'timeline');
    const bar = lab.page.locator('.track', { hasText: 'SQL01' }).locator('.span').last();
    assert.equal(await bar.innerText(), 'NODE2');
    assert.ok(((await bar.boundingBox())?.width ?? 0) > 30);
    await assertTidy(lab.page);
  }));

void test('nothing of one lab is carried into the next', () =>
  visit(`${course}#lab=patch-a-whole-cluster`, {}, async (lab) => {
    await lab.loaded();
    const filters = lab.page.getByRole('searchbox');
    await lab.run('Suspend-ClusterNode HV02');
    for (const filter of await filters.all()) await filter.fill('SQL');
    assert.equal(await filters.count(), 2);
    await lab.button('Pause').click();
    await lab.send('Suspend-ClusterNode HV01 -Drain -Wait\nStop-Cluster -Force');
    await lab.page.getByText('1 more after it').waitFor();
    await lab.restart();
    await lab.run('Suspend-ClusterNode HV02');
    for (const filter of await filters.all()) assert.equal(await filter.inputValue(), '');
    assert.equal(await lab.page.locator('.entry').count(), 1);

    await lab.send('if ($true) {');
    await lab.page.getByPlaceholder('The statement goes on').waitFor();
    await lab.open(/^1\. /);
    assert.match(await lab.run('1 + 1'), /^2$/);
    await lab.send('next\nGet-ClusterGroup SQL01');
    await lab.page.getByText('Lab 2 of').waitFor();
    await lab
      .panel('Console')
      .getByText(/SQL01 +HV01/)
      .waitFor();
  }));

void test('Undo takes back a whole dialog, and not from behind one', () =>
  visit(`${course}#lab=sandbox`, {}, async (lab) => {
    await lab.loaded();
    await lab.run('Suspend-ClusterNode NODE2');
    for (const number of [1, 2, 3]) await lab.run(`disk ${number} size=100GiB`);
    const dialog = await openDialog(lab, clusterButton(lab, 'LAB'), 'Add disk…');
    await lab.page.keyboard.press('Alt+z');
    await dialog.field(/^Disk 3/).uncheck();
    await lab.page.locator('.form-commands code').nth(1).waitFor();
    await dialog.closeWith('Add');
    await lab.run('Resume-ClusterNode NODE1');
    assert.match(await lab.run('undo'), /^Undone: .*Number -eq 1 /);
    assert.equal(await lab.run('(Get-ClusterAvailableDisk).Count'), '3');
    assert.match(await lab.run('Get-ClusterNode NODE2'), /Paused/);
  }));
