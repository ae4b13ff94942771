// Trainees who use one computer in turn lose no work, and get none of each other's.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { assertAccessible, assertTidy } from './appearance.ts';
import { gradesOf, LabPage, visit, visitAt, writePage } from './lab_page.ts';
import { takePicture } from './open_dialog.ts';
import { solve, writeLabs } from './own_labs.ts';

const week1 = writeLabs('week1', { lab1: 'A', lab2: 'B' });
const week2 = writeLabs('week2', { lab1: 'C' });
writePage('week1.html', week1);
writePage('week2.html', week2);
writePage('morning.html', '--exam', week1);
writePage('evening.html', '--exam', week1);

async function assertState(lab: LabPage, node: string, state: string): Promise<void> {
  await lab.node(node).locator('.node-head').getByText(state, { exact: true }).waitFor();
}

async function examine(lab: LabPage, picture: string): Promise<void> {
  await takePicture(lab, picture);
  await assertTidy(lab.page);
  await assertAccessible(lab.page);
}

void test('a new trainee saves all work of the last one, under that name, before it is removed', () =>
  visitAt('week2.html#lab=lab1', async (lab, home) => {
    await solve(lab, 'C');
    await lab.arrive(`${home}week1.html#lab=lab2`);
    await lab.run('Suspend-ClusterNode A');
    await lab.open(/Two nodes/);
    await lab.run('Add-ClusterGroup Toy');
    await lab.page.goto('about:blank');

    await lab.page.goto(`${home}week1.html`);
    await lab.page.getByText('This browser has work in 2 labs and 1 practice cluster.').waitFor();
    for (let times = 0; times < 3; times++) await lab.page.keyboard.press('Escape');
    await examine(lab, 'who-is-there');
    assert.equal(await lab.page.locator('.panels').count(), 0);
    await lab.button('No, I am a new trainee').click();
    await examine(lab, 'new-trainee');
    const file = await lab.saveWorkOf('Ann');
    await examine(lab, 'new-trainee-saved');
    const text = lab.page.getByLabel('copy this text');
    assert.ok(await text.isHidden()); // it has the last trainee's answers
    await lab.page.getByText('If the file has not arrived').click();
    assert.equal(await text.inputValue(), readFileSync(file, 'utf8'));
    assert.match(readFileSync(file, 'utf8'), /^Add-ClusterGroup Toy$/m);
    const grades = gradesOf(file, '--labs', week1, '--labs', week2);
    assert.match(grades, /^Ann +lab1 +solved [^]*^Ann +lab2 +not solved [^]*^2 submissions/m);

    // Work that is newer than the file stays.
    const other = await lab.newTab(`${home}week1.html#lab=lab1`);
    await solve(other, 'A');
    await lab.page.waitForFunction(() => JSON.stringify(localStorage).split('wsfcsim:solving:').length === 3);
    await other.page.close(); // its link would open a lab for the new trainee, which this tab would continue
    await lab.button(/^The file has arrived/).click();
    await lab.page.getByText('Nothing was removed').waitFor();
    await lab.page.getByLabel('Name of the new trainee').fill('Bob');
    assert.match(readFileSync(await lab.saveWorkOf('Ann'), 'utf8'), /^labs: 3$/m);
    await lab.confirmArrival();
    await lab.page.getByText('0 of 2 solved').waitFor();
    await lab.arrive(`${home}week2.html#lab=lab1`);
    await assertState(lab, 'C', 'Up');
    await lab.button('Submit').click();
    assert.equal(await lab.page.getByLabel('Your name').inputValue(), 'Bob');
  }));

void test('work is not handed in under another name by mistake', () =>
  visitAt('week1.html#lab=lab1', async (lab) => {
    await solve(lab, 'A');
    await lab.page.keyboard.press('Alt+w');
    await lab.panel('Console').waitFor({ state: 'detached' });
    await lab.submit('Ann');
    await lab.page.getByText('lab1-Ann.txt, with this lab, was sent to your downloads.').waitFor();
    await examine(lab, 'submitted');
    await lab.button('It has not arrived').click();
    assert.match(await lab.page.getByLabel('copy this text').inputValue(), /^trainee: Ann$/m);
    await lab.page.keyboard.press('Escape');
    await lab.button('Submit').click();
    await lab.page.getByLabel('Your name').fill('Bob');
    await lab.page.getByText('The work in this browser is that of Ann.').waitFor();
    await lab.button('Download the submission').click();
    await examine(lab, 'other-name'); // the dialog is still open
    await lab.button('Begin as a new trainee').click();
    assert.equal(await lab.page.getByLabel('Name of the last trainee').inputValue(), 'Ann');
    assert.equal(await lab.page.getByLabel('Name of the new trainee').inputValue(), 'Bob');
    await lab.page.getByLabel('Name of the last trainee').fill('Bob');
    await lab.button('Save the work').click();
    await lab.page.getByLabel('Bob did this work, and not Ann').waitFor(); // nothing was saved
  }));

void test('an open tab asks who is there after all labs were submitted', () =>
  visitAt('week1.html#lab=lab1', async (lab, home) => {
    await solve(lab, 'A');
    await lab.button('Course').click();
    await lab.button('Submit all labs').click();
    await lab.giveName('Ann-Kathrin Müller-Lüdenscheidt');
    await lab.download(() => lab.page.keyboard.press('Enter'));
    await lab.page.getByText('Is this your work?').waitFor();
    await examine(lab, 'handed-in');
    await lab.page.reload();
    await lab.page.getByText('Is this your work?').waitFor();
    await lab.page.goto(`${home}week1.html#lab=lab2`);
    await lab.button('Yes, continue my work').click();
    await lab.page.getByText('Lab 2 of').waitFor();
    await lab.loaded();
    await examine(lab, 'name-at-the-top');
    await lab.button(/Ann-Kathrin/).click();
    await lab.page.getByRole('heading', { name: 'Begin as a new trainee' }).waitFor();
  }));

void test('an open tab asks who is there after a long pause, and saves work without a name', () =>
  visitAt('week1.html#lab=lab1', async (lab) => {
    await solve(lab, 'A');
    await lab.button('Course').click();
    await lab.page.evaluate(() => {
      const later = Date.now() + 16 * 60_000;
      Date.now = () => later;
    });
    await lab.button('No, I am a new trainee').click();
    await lab.page.keyboard.type('Bob');
    const file = await lab.download(() => lab.page.keyboard.press('Enter'));
    assert.match(gradesOf(file, '--labs', week1), /^Unknown [\d .-]+ lab1 +solved /m);
    await lab.confirmArrival();
    await lab.button(/Trainee: ?Bob/).waitFor({ state: 'attached' });
    await lab.page.reload();
    await lab.page.getByText('Lab 1 of').waitFor(); // the trainer's link
    await lab.page.getByText('Not solved yet').waitFor();
  }));

void test('the only user of a computer is asked only once', () =>
  visitAt('week1.html#lab=lab1', async (lab, home) => {
    await solve(lab, 'A');
    await lab.page.goto(`${home}week2.html`);
    await lab.page.getByLabel('Only I use this computer').check();
    await lab.arrive();
    await lab.page.goto(`${home}week1.html#lab=lab1`);
    await lab.page.getByText('Lab solved').waitFor();
  }));

void test('a lab of another course with the same name is not solved', () =>
  visitAt('week1.html#lab=lab1', async (lab, home) => {
    await solve(lab, 'A');
    // Up to 0.11.0, every solved lab got such a tick.
    await lab.page.evaluate(() => localStorage.setItem('wsfcsim:solved', '{"time":1,"value":["lab1"]}'));
    await lab.arrive(`${home}week2.html#lab=lab1`);
    await lab.button('Course').click();
    await lab.page.getByText('0 of 1 solved').waitFor();
    await lab.arrive(`${home}week1.html#lab=lab2`);
    await lab.button('Course').click();
    await lab.page.getByText('1 of 2 solved').waitFor();
  }));

void test('each examination has its own work and name, also after a correction', () =>
  visitAt('morning.html#lab=lab1', async (lab, home) => {
    await lab.sitExam('Ann');
    await lab.run('Suspend-ClusterNode A');
    await lab.submitAll('Ann');
    await lab.page.goto(`${home}evening.html#lab=lab1`);
    assert.equal(await lab.page.getByLabel('Your name').inputValue(), '');
    await lab.sitExam('Bob');
    await assertState(lab, 'A', 'Up');
    await lab.run('Suspend-ClusterNode C');
    await lab.button('Course').click();
    await lab.button('New trainee').click();
    assert.doesNotMatch(readFileSync(await lab.saveWorkOf('Bob'), 'utf8'), /ClusterNode A/);
    await lab.confirmArrival();

    writePage('morning.html', '--exam', writeLabs('corrected', { lab1: 'C', lab2: 'B' }));
    await lab.page.goto(`${home}morning.html#lab=lab2`);
    await lab.page.getByText('This browser has work of Ann in 1 lab of this examination.').waitFor();
    await lab.arrive();
    assert.match(gradesOf(await lab.submitAll('Ann'), '--labs', week1), /^Ann +lab1 +solved /m);
  }));

void test('work in a lab that was rebuilt is a submission for the old version', () => {
  writePage('rebuilt.html', week1);
  return visitAt('rebuilt.html#lab=lab1', async (lab) => {
    await solve(lab, 'A');
    await lab.restart();
    writePage('rebuilt.html', week2);
    await lab.page.reload();
    await lab.button('Download that work').click();
    await lab.giveName('Ann');
    const file = await lab.download(() => lab.button('Download the submission').click());
    assert.match(gradesOf(file, '--labs', week2, '--labs', week1), /^Ann +lab1 +solved /m);
  });
});

void test('a second tab continues the work, and the first one waits', () =>
  visitAt('week1.html#lab=lab1', async (first, home) => {
    await first.run('Suspend-ClusterNode B');
    const second = await first.newTab(`${home}week1.html#lab=lab1`);
    await assertState(second, 'B', 'Paused');
    await first.page.getByText('This is open in another tab').waitFor();
    await examine(first, 'in-other-tab');
    await second.run('Suspend-ClusterNode C');
    await first.page.waitForFunction(() => JSON.stringify(localStorage).includes('0 Suspend-ClusterNode C'));
    await first.button('Continue here').click();
    await assertState(first, 'C', 'Paused');
    await second.page.getByText('This is open in another tab').waitFor();
    await second.page.close();
    await solve(first, 'A');
    assert.match(readFileSync(await first.submitAll('Ann'), 'utf8'), /Node B\n.*Node C\n.*Node A\n/);
  }));

void test('work that a tab has not heard of is set aside, and not replaced', () =>
  visitAt('week1.html#lab=lab1', async (lab) => {
    const storedWork = (): [string, string] | undefined =>
      Object.entries<string>(localStorage).find(([key]) => key.startsWith('wsfcsim:work:lab:lab1'));
    await lab.run('Suspend-ClusterNode B');
    await lab.run('Get-ClusterNode');
    const [key = '', unheard = ''] = (await lab.page.evaluate(storedWork)) ?? [];
    await lab.restart();
    // A tab of an earlier release does not stop, and saves its work whenever it likes.
    const later = JSON.stringify({ ...(JSON.parse(unheard) as object), time: Date.now() + 1000 });
    await lab.page.evaluate(([item = '', value = '']) => localStorage.setItem(item, value), [key, later]);
    await lab.run('Suspend-ClusterNode C');
    await lab.button('Course').click();
    await lab.button(/Download as a file/).click();
    await lab.giveName('Ann');
    const file = await lab.download(() => lab.button('Download the submission').click());
    assert.match(readFileSync(file, 'utf8'), /Suspend-ClusterNode B/);
  }));

void test('time that has passed without a command is kept', () =>
  visitAt('week1.html#lab=lab1', async (lab, home) => {
    await lab.setSpeed(600);
    await lab.button('Run').click();
    await lab.page
      .getByRole('timer')
      .getByText(/^00:[1-5]\d:/)
      .waitFor();
    await lab.button('Pause').click();
    await lab.settled();
    const time = await lab.page.getByRole('timer').innerText();
    const next = new LabPage(await lab.page.context().newPage());
    await lab.page.close({ runBeforeUnload: true });
    await next.arrive(`${home}week1.html`);
    assert.equal(await next.page.getByRole('timer').innerText(), time);
  }));

function refuseStorage(): void {
  Object.defineProperty(window, 'localStorage', {
    get: () => {
      throw new DOMException('Access is denied', 'SecurityError');
    },
  });
}

void test("without storage, going back does not bring back the last trainee's work", () => {
  const page = writePage('blocked.html', week1);
  return visit(`${page}#lab=lab1`, { before: refuseStorage }, async (lab) => {
    await lab.loaded();
    await solve(lab, 'A');
    await lab.page.goto('about:blank');
    await lab.page.goBack();
    await lab.arrive();
    await lab.page.getByText('Lab solved').waitFor(); // it is still the same trainee's
    await lab.arrive(page);
    await lab.button('New trainee').click();
    await Promise.all([lab.page.waitForEvent('load'), lab.button('Begin').click()]);
    await lab.loaded();
    await lab.page.goBack();
    await lab.page.reload();
    await lab.loaded();
    await lab.page.getByText('Not solved yet').waitFor();
  });
});
