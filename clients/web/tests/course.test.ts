// A trainee's way through the course, from the file to the trainer's table.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { folder, type LabPage, visit, writePage, wsfcsim } from './lab_page.ts';

const course = writePage('labs.html');
const submissions = join(folder, 'class');
mkdirSync(submissions);

async function checkCounts(lab: LabPage): Promise<string> {
  const all = await lab.page.locator('.checks li').count();
  return `${await lab.page.locator('.checks li.tone-good').count()} of ${all}`;
}

/** Everything that a reload must bring back. */
function work(lab: LabPage): Promise<string[]> {
  return lab.page.locator('.time, .task .scroller, .node, .track, .events tbody').allInnerTexts();
}

async function reloadLosesNothing(lab: LabPage): Promise<void> {
  const before = await work(lab);
  await lab.page.reload();
  await lab.loaded();
  assert.deepEqual(await work(lab), before);
}

async function solveDrainWithMouse(lab: LabPage): Promise<void> {
  await lab.open(/Drain a node before a restart/);
  const node = lab.node('NODE1').getByRole('button');
  await lab.button('Pause').click();
  assert.equal(await lab.choose(node, /^Pause/, /^Drain roles/), 'Suspend-ClusterNode -Name NODE1 -Drain');
  await lab.stepUntil(lab.tile('NODE1', 'VM1').getByText(/Copying memory [1-9]\d%/));
  await lab.tile('NODE1', 'VM4').getByText('Queued').waitFor();
  await reloadLosesNothing(lab);

  await lab.setSpeed(60);
  await lab.button('Auto').click();
  await lab.tile('NODE2', 'VM4').waitFor();
  await lab.settled();
  assert.equal(await lab.page.locator('.track .span-setup').count(), 4);
  assert.equal(await lab.page.locator('.track .span-migrating[title*="Copying memory"]').count(), 4);
  assert.equal(await lab.page.locator('.track .span-blackout').count(), 4);
  await lab
    .panel('Events')
    .getByText(/NODE1 is being drained/)
    .first()
    .waitFor();
  await lab.choose(node, /Power off/);
  await lab.node('NODE1').getByText('Down', { exact: true }).waitFor();
  await lab.choose(node, /Power on/);
  await lab.node('NODE1').getByText('Paused', { exact: true }).waitFor();
  await lab.choose(node, /^Resume/, /^Do not fail/);
  await lab.page.getByText('Lab solved').waitFor();
  await lab.settled();
}

async function solveFailureInConsole(lab: LabPage): Promise<void> {
  await lab.open(/Live migration to a reinstalled node/);
  assert.match(await lab.run('Move-ClusterVirtualMachineRole WEB01 -Node HV03'), /did not complete/);
  await lab.button(/^Hint/).click();
  await lab.page.getByText('Hint 1.').waitFor();
  assert.match(await lab.run('Compare-VM WEB01 -DestinationHost HV03'), /Ethernet switch 'Production'/);
  await lab.run('Rename-VMSwitch External -NewName Production -ComputerName HV03');
  await lab.settled();
  await reloadLosesNothing(lab);
  await lab.panel('Console').getByText('Compare-VM WEB01').waitFor();
  assert.equal(await checkCounts(lab), '5 of 6');
  await lab.submit('=1+1', submissions);

  await lab.setSpeed(60);
  await lab.run('Move-ClusterVirtualMachineRole WEB01 -Node HV03');
  await lab.page.getByText('Lab solved').waitFor();
  assert.match(
    (await lab.panel('Task').getByRole('link').getAttribute('href')) ?? '',
    /^https:..learn.microsoft.com/,
  );
}

function grades(): string {
  try {
    return wsfcsim('lab', 'grade', submissions, '--format', 'csv');
  } catch (error) {
    return (error as { stdout: string }).stdout; // the exit code is 1 if a lab is not solved
  }
}

void test('the trainer gets the results that the page showed', () =>
  visit(course, {}, async (lab) => {
    await solveDrainWithMouse(lab);
    assert.equal(await checkCounts(lab), '10 of 10');
    await lab.submit('Ann Lee', submissions);
    await solveFailureInConsole(lab);
    await lab.submit('Zoë', submissions);
    const rows = grades().replaceAll('"', '');
    assert.match(rows, /^Ann Lee,drain-before-a-reboot,solved,10,10,0,/m);
    assert.match(rows, /^Zoë,migration-to-a-reinstalled-node,solved,6,6,1,/m);
    assert.match(rows, /^'=1\+1,migration-to-a-reinstalled-node,not solved,5,6,1,/m);

    await lab.page.reload();
    await lab.button('Course').click();
    await lab.page.getByText(/^2 of \d+ solved/).waitFor();
    await lab.open(/Drain a node before a restart/);
    await lab.page.getByText('Lab solved').waitFor();
    await lab.button('Restart').click();
    await lab.page.getByRole('dialog').getByRole('button', { name: 'Restart' }).click();
    await lab.tile('NODE1', 'VM1').waitFor();
  }));

void test('a broken limit is shown, and undo mends it', () =>
  visit(course, {}, async (lab) => {
    await lab.open(/Your first live migration/);
    await lab.setSpeed(600);
    const role = lab.tile('HV01', 'SQL01');
    await lab.choose(role, /^Quick migration/, /^Best possible node/);
    await lab.page.getByRole('img', { name: 'Broken:' }).first().waitFor();
    await lab.button('Undo').click();
    await lab.page.getByRole('img', { name: 'Broken:' }).first().waitFor({ state: 'detached' });
    await lab.send('next');
    await lab
      .panel('Task')
      .getByText(/^Lab 3 of/)
      .waitFor();
  }));

void test('a sandbox works by keyboard, and is saved as a scenario', () =>
  visit(course, {}, async (lab) => {
    const { keyboard } = lab.page;
    await lab.loaded();
    await keyboard.press('Escape');
    await lab.setSpeed(600);
    await keyboard.press('Alt+c');
    await keyboard.type('get-clusterno');
    await keyboard.press('Tab');
    for (
      let looks = 0;
      (await lab.page.locator('#command').inputValue()).trim() !== 'Get-ClusterNode';
      looks++
    ) {
      assert.ok(looks < 1000, 'Tab completes nothing');
      await lab.page.waitForTimeout(20);
    }
    await keyboard.press('Enter');
    await lab
      .panel('Console')
      .getByText(/NODE2 +Up/)
      .waitFor();
    await keyboard.press('ArrowUp');
    assert.equal(await lab.page.locator('#command').inputValue(), 'Get-ClusterNode');
    await keyboard.press('Escape');

    const roles = lab.node('NODE1').getByRole('listbox');
    for (let tabs = 0; !(await roles.evaluate((list) => list === document.activeElement)); tabs++) {
      assert.ok(tabs < 100, 'the keyboard does not reach the roles');
      await keyboard.press('Tab');
    }
    await keyboard.press('Enter');
    await lab.page.getByRole('menu').waitFor();
    for (const key of ['ArrowDown', 'ArrowRight', 'Enter']) await keyboard.press(key);
    await lab.tile('NODE2', 'SQL01').waitFor();
    await lab.settled();
    const saved = await lab.download(() => lab.button('Save as scenario').click());
    assert.match(readFileSync(saved, 'utf8'), /^Move-ClusterVirtualMachineRole .*Live/m);
    assert.match(wsfcsim('run', saved), /0 differences/);
  }));
