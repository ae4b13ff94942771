// Hostile names, endless commands, slow computers, and browsers that keep nothing.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { assertTidy } from './appearance.ts';
import { folder, type LabPage, visit, writePage } from './lab_page.ts';

const MARKUP = '</script><img src=x onerror=alert(1)><!--';
const LONG = 'W'.repeat(60);

writeFileSync(
  join(folder, 'hostile.scn'),
  `title "${MARKUP}"
module "${MARKUP}"
host NODE1 memory=64GiB
host NODE2 memory=64GiB
network "${MARKUP}" bandwidth=10Gbit
vm "${MARKUP}" on NODE1 memory=1GiB
vm ${LONG} on NODE1 memory=1GiB
vm "__proto__ 😀" on NODE1 memory=1GiB
New-Cluster -Name LAB -Node NODE1,NODE2
Get-VM | Add-ClusterVirtualMachineRole
task "${MARKUP}"
hint "${MARKUP}"
Move-ClusterVirtualMachineRole "${MARKUP}" -Node NODE2
check group "${MARKUP}" OwnerNode NODE2
explanation "${MARKUP}"
`,
);
const hostile = writePage('hostile.html', 'hostile.scn');

void test('names with markup stay text', () =>
  visit(hostile, {}, async (lab) => {
    await lab.open(MARKUP);
    await lab.setSpeed(600);
    await lab.button(/^Hint/).click();
    await lab.page.getByText('Hint 1.').waitFor();
    await lab.choose(lab.tile('NODE1', MARKUP), /^Live migration/, /NODE2/);
    await lab.tile('NODE2', MARKUP).waitFor();
    await lab.page.getByText('Lab solved').waitFor();
    for (const title of ['Task', 'Nodes', 'Networks', 'Timeline', 'Properties', 'Console', 'Events'])
      assert.ok((await lab.panel(title).innerText()).includes(MARKUP), title);
    assert.equal(await lab.page.locator('img').count(), 0);
    await assertTidy(lab.page);
  }));

void test('a command that runs for long can be stopped', () =>
  visit(hostile, {}, async (lab) => {
    await lab.open(/Two nodes/);
    assert.equal(await lab.run('fault service NODE2 crash every=1min for=10s'), '');
    await lab.send('advance 400000h');
    await lab.send('Get-Cluster');
    await lab.page
      .getByRole('timer')
      .getByText(/\d\.\d\d:/)
      .waitFor(); // frames still come
    await lab.button('Stop').click();
    await lab.panel('Console').getByText('Stopped.').waitFor();
    await lab.panel('Console').getByText('Not run: Get-Cluster').waitFor();
    assert.match(await lab.run('Get-ClusterNode NODE1'), /NODE1/);
    assert.match(await lab.run('Get-ClusterNod'), /Get-ClusterNode/);
  }));

/** The simulator gets its requests only after an event `release`, as on a very slow computer. */
function holdSimulator(): void {
  const released = new Promise((resolve) => addEventListener('release', resolve));
  window.Worker = class extends Worker {
    override postMessage(request: unknown): void {
      void released.then(() => super.postMessage(request));
    }
  };
}

async function release(lab: LabPage): Promise<void> {
  await lab.page.evaluate(() => dispatchEvent(new Event('release')));
  await lab.loaded();
}

void test('what is clicked while the simulator starts is not lost', () =>
  visit(hostile, { before: holdSimulator }, async (lab) => {
    await lab.page.locator('.modules').getByRole('button', { name: MARKUP }).click();
    await release(lab);
    await lab.tile('NODE1', MARKUP).waitFor();
    await lab.run('Suspend-ClusterNode NODE1');

    await lab.page.reload();
    assert.ok(await lab.button('Undo').isDisabled());
    await lab.page.keyboard.press('Alt+z');
    await lab.button('Course').click();
    await release(lab);
    assert.ok(await lab.page.getByText('0 of 1 solved').isVisible());
    await lab.page.keyboard.press('Escape');
    assert.match(await lab.run('Get-ClusterNode NODE1'), /NODE1 +Paused/);
  }));

function refuseStorage(): void {
  Object.defineProperty(window, 'localStorage', {
    get: () => {
      throw new DOMException('Access is denied', 'SecurityError');
    },
  });
}

void test('without storage the page works, and says that progress is not kept', () =>
  visit(hostile, { before: refuseStorage }, async (lab) => {
    await lab.open(MARKUP);
    await lab.page.getByText('Progress is not kept').waitFor();
    await lab.setSpeed(600);
    await lab.run(`Move-ClusterVirtualMachineRole "${MARKUP}" -Node NODE2`);
    await lab.page.reload();
    await lab.page.getByText('Lab solved').waitFor();
  }));

void test('a reload keeps the work if storage has only an earlier state of it', () =>
  visit(hostile, {}, async (lab) => {
    await lab.open(MARKUP);
    await lab.run('Suspend-ClusterNode NODE1');
    await lab.page.evaluate(() => {
      Storage.prototype.setItem = () => undefined;
    });
    await lab.run('Suspend-ClusterNode NODE2');
    await lab.page.reload();
    await lab.loaded();
    await lab.node('NODE2').getByText('Paused', { exact: true }).waitFor();

    const secondTab = await lab.newTab(hostile);
    await secondTab.node('NODE2').getByText('Paused', { exact: true }).waitFor();
  }));

function damageStorage(): void {
  const work = JSON.stringify({ time: Date.now() + 1000, value: 'damaged' });
  for (const key of Object.keys(localStorage))
    if (!key.endsWith(':opened')) localStorage.setItem(key, key.includes(':work:') ? work : '[{"text":1');
}

void test('damaged work is handed back as a file, and the lab begins again', () =>
  visit(hostile, {}, async (lab) => {
    await lab.open(MARKUP);
    await lab.run('Suspend-ClusterNode NODE1');
    await lab.open(/Two nodes/);
    await lab.page.evaluate(damageStorage);
    assert.match(await lab.download(() => lab.open(MARKUP)), /hostile-earlier-work/);
    await lab.page.getByText('Your earlier work could not be continued').waitFor();
    assert.match(await lab.run('Get-ClusterNode NODE1'), /NODE1 +Up/);
  }));
