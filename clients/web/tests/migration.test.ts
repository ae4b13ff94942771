// The panel of a live migration, and its sandbox. If PICTURES names a folder, it receives pictures.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { animationsEnd, assertAccessible, assertTidy } from './appearance.ts';
import { type LabPage, visit, writePage } from './lab_page.ts';
import { migrate, pick } from './scenes.ts';

const page = writePage('labs.html');
const sandbox = `${page}#lab=watch-a-migration`;
const UNITS: Record<string, number> = {
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  us: 1e-6,
  ms: 1e-3,
  s: 1,
  min: 60,
};

async function picture(lab: LabPage, name: string): Promise<void> {
  await animationsEnd(lab.page);
  if (process.env.PICTURES !== undefined)
    await lab.page.screenshot({ path: join(process.env.PICTURES, `migration-${name}.png`) });
}

/** The panel rounds to a tenth of its unit, and from 100 on to a whole one. */
function assertRounded(shown: string, exact: string | undefined): void {
  const [number = '', unit = ''] = shown.split(' ');
  const error = Math.abs(Number(number) - Number(exact) / (UNITS[unit] ?? NaN));
  assert.ok(error <= (Number(number) < 100 ? 0.05 : 0.5), `${shown} is not ${exact}`);
}

async function assertSameAsCommand(lab: LabPage): Promise<void> {
  const report = await lab.run('show migration SQL01');
  const rounds = [...report.matchAll(/^(?:Round|Rest) +\d+ +: (\d+) bytes, ([\d.]+) s/gm)];
  const rows = await lab.panel('Live migration').locator('tbody tr').all();
  assert.ok(rounds.length > 1);
  assert.equal(rows.length, rounds.length);
  for (const [at, row] of rows.entries()) {
    const [size = '', duration = ''] = await row.getByRole('cell').allInnerTexts();
    assertRounded(size, rounds[at]?.[1]);
    assertRounded(duration, rounds[at]?.[2]);
  }
  assertRounded(
    await lab.page.locator('.copy-chart b').innerText(),
    /^Blackout +: ([\d.]+)/m.exec(report)?.[1],
  );
}

void test('three loads give three blackouts, and the panel says why', () =>
  visit(sandbox, {}, async (lab) => {
    await lab.panel('Live migration').getByText('has not been live-migrated').waitFor();
    await picture(lab, 'start');
    for (const [name, load, reason] of [
      ['idle', 'Idle', /ended after 1 pass, because the remaining [\d.]+ MiB could be sent within/],
      ['almost', 'Almost as fast', /limit of 5 passes with [\d.]+ GiB left .* almost as fast as/],
      ['faster', 'Faster than', /limit of 5 passes with 8 GiB left .* faster than the migration/],
    ] as const) {
      assert.match(await pick(lab, 'Load', load), /^guest SQL01 (load|dirty-rate)=/);
      await migrate(lab);
      assert.match(await lab.page.locator('.reason').innerText(), reason);
      await picture(lab, name);
      await assertSameAsCommand(lab);
    }
    const figures = await lab.page.locator('.figures').innerText();
    await pick(lab, 'Load', 'Idle');
    assert.equal(
      await lab.page.locator('.figures').innerText(),
      figures,
      'a new load changed the last migration',
    );
    for (const colorScheme of ['light', 'dark'] as const) {
      await lab.page.emulateMedia({ colorScheme });
      await assertAccessible(lab.page);
      await assertTidy(lab.page);
    }
    await picture(lab, 'dark');
  }));

void test('a fault in a chosen phase and a cancellation end the copy, and a reload keeps the load', () =>
  visit(sandbox, {}, async (lab) => {
    const panel = lab.panel('Live migration');
    await pick(lab, 'Network speed', /^1 Gbit/);
    await pick(lab, 'Load', 'Half as fast');
    await pick(lab, 'Fault', 'Cut the network', 'Two seconds into the copy');
    await migrate(lab);
    await panel.getByText(/The copy ended, because .*network/).waitFor();
    await panel.getByText('MigrationState 5 (Failure)').waitFor();
    await pick(lab, 'Fault', 'Restore Live Migration');
    await lab.setSpeed(1);
    await pick(lab, 'Control code', 'Start');
    await panel.getByText('MigrationState 2 (Data Transfer)').waitFor();
    await panel.getByText(/The copy ends when/).waitFor();
    await picture(lab, 'running');
    await pick(lab, 'Control code', 'Cancel');
    await panel.getByText('because the migration was canceled').waitFor();
    await lab.settled();
    await lab.page.goto('about:blank');
    await lab.arrive(sandbox);
    await panel.getByText('56 MiB/s').waitFor();
  }));

void test('the button Faults lists the faults of a VM at once', () =>
  visit(sandbox, {}, async (lab) => {
    await lab.loaded();
    await lab.panel('Nodes').getByText('SQL01', { exact: true }).first().click();
    await lab.panel('Properties').getByRole('button', { name: 'Faults' }).click();
    assert.equal(await lab.follow(/fault vm SQL01 crash/), 'fault vm SQL01 crash');
  }));

void test('the keyboard works the sandbox on a phone', () =>
  visit(sandbox, { viewport: { width: 390, height: 844 } }, async (lab) => {
    await lab.loaded();
    await lab.setSpeed(60);
    await lab.panel('Live migration').getByRole('button', { name: 'Control code' }).press('Enter');
    await lab.page.getByRole('menuitem', { name: /Start/ }).press('Enter');
    await lab.panel('Live migration').getByText('Succeeded').waitFor();
    await assertTidy(lab.page);
    await lab.panel('Live migration').scrollIntoViewIfNeeded();
    await picture(lab, 'phone');
  }));

void test('only labs about live migration open the panel by themselves, and none has its menus', () =>
  visit(`${page}#lab=first-live-migration`, {}, async (lab) => {
    for (const isOpen of [true, false]) {
      if (!isOpen) await lab.open(/Drain a node before a restart/);
      await lab.loaded();
      await lab.setSpeed(60);
      await lab.choose(lab.page.locator('[data-key^="role:"]').first(), 'Live migration', /Best/);
      await lab.settled();
      await lab.button(isOpen ? 'Show Timeline' : 'Hide Timeline').waitFor();
      if (!isOpen) await lab.button('Show Live migration').click();
      await lab.panel('Live migration').getByText('Succeeded').waitFor();
      assert.equal(await lab.button('Control code').count(), 0);
      await picture(lab, isOpen ? 'lab' : 'other-lab');
    }
  }));

void test('a new sandbox runs at 1×, with several passes, and leaves the speed of the labs alone', () =>
  visit(sandbox, {}, async (lab) => {
    await lab.loaded();
    assert.equal(await lab.page.getByLabel('Speed', { exact: true }).inputValue(), '1');
    await lab.open(/Drain a node before a restart/);
    assert.equal(await lab.page.getByLabel('Speed', { exact: true }).inputValue(), '5');
    await lab.open(/Watch a live migration/);
    await migrate(lab);
    assert.match(await lab.page.locator('.reason').innerText(), /ended after 4 passes/);
  }));

async function assertChartIsWhole(lab: LabPage): Promise<void> {
  const chart = await lab.page.locator('.copy-chart').boundingBox();
  const view = await lab.page.locator('.migration .scroller').boundingBox();
  assert.ok(chart !== null && view !== null);
  const hidden = chart.y + chart.height - (view.y + view.height);
  assert.ok(chart.y >= view.y && hidden <= 1, `${hidden} pixels of the chart are out of view`);
}

for (const height of [650, 768]) {
  void test(`a page of 1366 × ${height} shows the whole chart, and says that a crash has lost the VM`, () =>
    visit(sandbox, { viewport: { width: 1366, height } }, async (lab) => {
      await lab.loaded();
      await migrate(lab);
      await picture(lab, `${height}`);
      await assertChartIsWhole(lab);
      await pick(lab, 'Fault', 'Crash the source', 'In the blackout');
      await migrate(lab);
      await picture(lab, `${height}-crashed`);
      await assertChartIsWhole(lab);
      assert.match(await lab.page.locator('.reason').innerText(), /The VM was lost, and has to start again/);
      assert.match(await lab.page.locator('.inspector').innerText(), /Result\s+Failed/);
      await assertTidy(lab.page);
    }));
}
