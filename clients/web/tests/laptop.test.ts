// The lab page in a classroom: small windows, a real mouse, and computers that trainees share.
// If PICTURES names a folder, it receives pictures.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Locator } from 'playwright-core';
import { assertAccessible } from './appearance.ts';
import {
  assertSaysWhatToDo,
  breakFileReaderOfWorkers,
  folder,
  type LabPage,
  LAPTOP,
  visit,
  writePage,
} from './lab_page.ts';

// A full-HD screen at 150 %, and one of 1366 by 768 at 125 % and at a zoom of 200 %.
const FULL_HD = { width: 1280, height: 590 };
const SMALL = { width: 1093, height: 525 };
const ZOOMED = { width: 683, height: 330 };
const course = writePage('labs.html');

function status(lab: LabPage, text: string | RegExp): Locator {
  return lab.page.getByRole('status').filter({ hasText: text });
}

async function centre(element: Locator): Promise<[x: number, y: number]> {
  const box = (await element.boundingBox()) ?? assert.fail('the element is not shown');
  return [box.x + box.width / 2, box.y + box.height / 2];
}

/** Playwright calls an element visible even if it is scrolled away or covered. */
async function assertInSight(element: Locator): Promise<void> {
  await element.waitFor();
  const isInSight = await element.evaluate((shown) => {
    const { left, top, bottom, width } = shown.getBoundingClientRect();
    return [top + 3, bottom - 3].every((y) => shown.contains(document.elementFromPoint(left + width / 2, y)));
  });
  assert.ok(isInSight, `"${await element.innerText()}" is not in sight`);
}

for (const colorScheme of ['light', 'dark'] as const)
  void test(`a broken limit is in sight and announced, in the ${colorScheme} theme`, () =>
    visit(`${course}#lab=no-way-home`, { viewport: FULL_HD, colorScheme }, async (lab) => {
      await lab.loaded();
      await assertInSight(status(lab, 'Not solved yet: 0 of 3 goals reached.'));
      await lab.setSpeed(600);
      await lab.run('Set-ClusterOwnerNode -Group SQL01 -Owners NODE1');
      await lab.run('Suspend-ClusterNode NODE2 -Drain -Wait');
      await lab.run('Resume-ClusterNode NODE2');
      await lab.run('Restart-Computer NODE1 -Force -Wait');
      const broken = status(lab, 'The limit "NODE2 is not drained" is broken.');
      for (const size of [ZOOMED, SMALL, LAPTOP, FULL_HD]) {
        await lab.page.setViewportSize(size);
        await assertInSight(broken);
        if (process.env.PICTURES !== undefined)
          await lab.page.screenshot({
            path: join(process.env.PICTURES, `limit-${size.width}-${colorScheme}.png`),
          });
      }
      await assertAccessible(lab.page);
      await lab.button('Hide Task').click();
      await assertInSight(broken);
    }));

void test('a condition that alone keeps the lab unsolved is named', () => {
  const setUp = 'host A memory=8GiB\nhost B memory=8GiB\nNew-Cluster -Name LAB -Node A,B | Out-Null\n';
  const task =
    'task "Pause A."\nSuspend-ClusterNode A | Out-Null\ncheck node A State Paused\ncheck node B State Up\n';
  writeFileSync(join(folder, 'pause.scn'), setUp + task);
  return visit(`${writePage('pause.html', 'pause.scn')}#lab=pause`, { viewport: SMALL }, async (lab) => {
    await lab.loaded();
    await lab.run('Suspend-ClusterNode B');
    await assertInSight(status(lab, '0 of 1 goals'));
    await lab.run('Suspend-ClusterNode A');
    await assertInSight(status(lab, /must still hold: .*B is Up/));
    await lab.run('Resume-ClusterNode B');
    await assertInSight(status(lab, 'Lab solved'));
  });
});

async function pointAt(lab: LabPage, role: string, entry: string): Promise<Locator> {
  await lab.loaded();
  await lab.page.locator(`[data-key="role:${role}"]`).click({ button: 'right' });
  const item = lab.page.getByRole('menu').first().getByRole('menuitem', { name: entry, exact: true });
  await item.scrollIntoViewIfNeeded();
  await lab.page.mouse.move(...(await centre(item)));
  return item;
}

for (const node of ['HV02', 'HV03'])
  void test(`a straight path from Live migration arrives at ${node}`, () =>
    visit(`${course}#lab=first-live-migration`, { viewport: FULL_HD }, async (lab) => {
      await pointAt(lab, 'SQL01', 'Live migration');
      const target = lab.page
        .getByRole('menu', { name: 'Live migration' })
        .getByRole('menuitem', { name: `To ${node}` });
      const command = await target.locator('code').innerText();
      await lab.page.mouse.move(...(await centre(target)), { steps: 30 });
      await lab.page.waitForTimeout(1000); // a delayed change of the submenu would come now
      await lab.page.mouse.down();
      await lab.page.mouse.up();
      assert.ok((await lab.page.locator('.entry').last().innerText()).includes(command), command);
    }));

void test('a pointer that rests on another entry opens its submenu', () =>
  visit(`${course}#lab=first-live-migration`, { viewport: FULL_HD }, async (lab) => {
    await pointAt(lab, 'SQL01', 'Live migration');
    await lab.page.getByRole('menuitem', { name: 'Quick migration', exact: true }).hover();
    await lab.page.getByRole('menu', { name: 'Quick migration' }).waitFor();
  }));

for (const viewport of [SMALL, { width: 960, height: 525 }, ZOOMED, { width: 390, height: 700 }])
  void test(`at ${viewport.width} px, a click on an entry with an arrow only opens it`, () =>
    visit(`${course}#lab=first-live-migration`, { viewport }, async (lab) => {
      const entry = await pointAt(lab, 'DC02', 'Quick migration');
      await lab.page.waitForTimeout(1000);
      const [, submenu] = await lab.page
        .getByRole('menu')
        .evaluateAll((menus) => menus.map((menu) => menu.getBoundingClientRect().toJSON() as DOMRect));
      const box = (await entry.boundingBox()) ?? assert.fail();
      assert.ok(
        !submenu || submenu.left >= box.x + box.width - 1 || submenu.right <= box.x + 1,
        'the submenu covers its entry',
      );
      await lab.page.mouse.down();
      await lab.page.mouse.up();
      assert.equal(await lab.page.locator('.entry').count(), 0);
      await assertInSight(lab.page.getByRole('menuitem', { name: 'Best possible node' }));
    }));

async function solveAsAnn(lab: LabPage): Promise<void> {
  await lab.loaded();
  await lab.setSpeed(600);
  await lab.run('Move-ClusterVirtualMachineRole SQL01 -Node HV03');
  await status(lab, 'Lab solved').waitFor();
  await lab.submit('Ann');
}

async function askForNewTrainee(lab: LabPage): Promise<void> {
  await lab.button('Course').click();
  await lab.button('New trainee').click();
}

async function assertUnused(lab: LabPage): Promise<void> {
  await lab.loaded();
  if (!(await lab.page.getByRole('dialog').isVisible())) await lab.button('Course').click();
  await status(lab, 'Not solved yet').waitFor(); // the link leads to its lab again
  await lab.page.getByText(/^0 of \d+ solved/).waitFor();
  assert.equal(await lab.button('Submit all labs').count(), 0);
  assert.doesNotMatch(await lab.page.evaluate(() => JSON.stringify(localStorage)), /Ann|HV03/);
}

void test('New trainee offers to save the work, and then removes it from every tab', () =>
  visit(`${course}#lab=first-live-migration`, { viewport: SMALL }, async (lab) => {
    await solveAsAnn(lab);
    const foreign = { 'wsfcsim-exam:trainee': 'Eve', notes: 'of another page' };
    await lab.page.evaluate((items) => void Object.assign(localStorage, items), foreign);
    const other = await lab.newTab(`${course}#lab=1`);
    await other.run('Get-ClusterNode -Name HV03');
    // This tab has left the page, so it hears nothing, and its history entry still has the work.
    const away = await lab.newTab(`${course}#lab=first-live-migration`);
    await away.submit('Ann');
    await away.page.goto('about:blank');
    await lab.button('Continue here').click();

    await askForNewTrainee(lab);
    await assertAccessible(lab.page);
    const saved = await lab.download(() => lab.page.keyboard.press('Enter'));
    assert.match(readFileSync(saved, 'utf8'), /Ann[^]*HV03/);
    await assertAccessible(lab.page);
    await lab.button('Cancel').click();
    await lab.page.reload();
    await status(lab, 'Lab solved').waitFor();

    await askForNewTrainee(lab);
    await lab.saveWorkOf('Ann');
    await Promise.all([other.page.waitForEvent('load'), lab.confirmArrival()]);
    await assertUnused(lab);
    await assertUnused(other);
    await away.page.goBack();
    await status(away, 'Not solved yet').waitFor();
    await lab.page.reload();
    await assertUnused(lab);
    for (const [key, value] of Object.entries(foreign))
      assert.equal(await lab.page.evaluate((name) => localStorage.getItem(name), key), value);

    // The next trainee's work is kept as usual.
    await lab.open(/^1\. /);
    await lab.run('Get-ClusterNode');
    await lab.page.reload();
    await lab.page.locator('.entry', { hasText: 'Get-ClusterNode' }).waitFor();
  }));

void test('New trainee works in an examination, and leaves the work of the course', () =>
  visit(`${writePage('both.html')}#lab=first-live-migration`, {}, async (lab) => {
    await solveAsAnn(lab);
    writePage('both.html', '--exam');
    await lab.page.reload();
    await lab.sitExam('Bob');
    assert.equal(await lab.page.locator('.entry').count(), 0);
    await lab.run('Get-ClusterNode');
    assert.equal(await status(lab, /solved/).count(), 0);
    await askForNewTrainee(lab);
    await lab.page.getByText('Courses and other examinations in this browser keep theirs.').waitFor();
    await lab.saveWorkOf('Bob');
    await lab.confirmArrival();
    await lab.sitExam('Cem');
    await lab.button('Course').click();
    await lab.page.getByText(/^0 of \d+ started/).waitFor();
    writePage('both.html');
    await lab.page.reload();
    await lab.arrive();
    await status(lab, 'Lab solved').waitFor(); // the course remembers what was open
  }));

void test('a class is graded in a browser whose workers cannot read files', () =>
  visit(`${course}#lab=first-live-migration`, { before: breakFileReaderOfWorkers }, async (lab) => {
    await solveAsAnn(lab);
    await lab.button('Course').click();
    await lab.button('Grade a class').click();
    const [chooser] = await Promise.all([
      lab.page.waitForEvent('filechooser'),
      lab.button('Choose files').click(),
    ]);
    await chooser.setFiles(join(folder, 'first-live-migration-Ann.txt'));
    await lab.page.getByRole('row', { name: 'Ann 1 solved' }).waitFor();
  }));

void test('a lab page that cannot start says what to do', () => assertSaysWhatToDo(course));
