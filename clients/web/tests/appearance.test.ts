// Accessibility and layout, in both themes and at three sizes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible, assertTidy } from './appearance.ts';
import { DESKTOP, LAPTOP, type LabPage, visit, writePage } from './lab_page.ts';
import { courseScene, drainScene, failureScene, gridScene, solvedScene } from './scenes.ts';

const course = writePage('labs.html');
/** A full-HD laptop at 150 %, less the bars of Windows and the browser. */
const LOW = { width: 1280, height: 590 };
const ZOOMED = { width: 683, height: 384 };

async function examine(lab: LabPage): Promise<void> {
  for (const [colorScheme, size] of [
    ['dark', DESKTOP],
    ['light', LOW],
    ['light', LAPTOP],
  ] as const) {
    await lab.page.emulateMedia({ colorScheme });
    await lab.page.setViewportSize(size);
    await lab.page.locator(`[data-theme=${colorScheme}]`).waitFor();
    await assertTidy(lab.page);
    await assertAccessible(lab.page);
  }
}

void test('every scene is tidy and accessible', () =>
  visit(course, {}, async (lab) => {
    for (const scene of [courseScene, drainScene, failureScene, gridScene, solvedScene]) {
      await scene(lab);
      await examine(lab);
      for (let level = 0; level < 2; level++) await lab.page.keyboard.press('Escape');
    }
    for (const opener of ['Help', 'Submit']) {
      await lab.button(opener).click();
      await examine(lab);
      await lab.page.keyboard.press('Escape');
    }
    await lab.page.setViewportSize(ZOOMED);
    await assertTidy(lab.page);
  }));

void test('a low window shows all nodes of every lab, and ten lines of the console', () =>
  visit(course, { viewport: LOW }, async (lab) => {
    await courseScene(lab);
    const choices = lab.page
      .locator('.modules')
      .getByRole('button')
      .filter({ hasNotText: /400 VMs/ });
    const count = await choices.count();
    assert.ok(count > 50);
    for (let at = 0; at < count; at++) {
      if (at > 0) await lab.button('Course').click();
      const title = await choices.nth(at).innerText();
      await choices.nth(at).click();
      await lab.loaded();
      const sight = await lab.page.evaluate(() => {
        const area = document.querySelector('.nodes .scroller')?.getBoundingClientRect() ?? new DOMRect();
        const bars = [...document.querySelectorAll('.node > .memory')].map((bar) =>
          bar.getBoundingClientRect(),
        );
        const log = document.querySelector('.log') ?? document.body;
        return {
          nodes: bars.length,
          hidden: bars.filter((bar) => bar.bottom + 40 > area.bottom || bar.right > area.right).length,
          lines: log.clientHeight / parseFloat(getComputedStyle(log).lineHeight),
        };
      });
      assert.ok(
        sight.nodes > 0 && sight.hidden === 0 && sight.lines >= 10,
        `${title}: ${JSON.stringify(sight)}`,
      );
    }
  }));

void test('the console gets the room that the nodes do not need, until the user sets its height', () =>
  visit(course, { viewport: DESKTOP }, async (lab) => {
    const height = async (): Promise<number> => (await lab.panel('Console').boundingBox())?.height ?? 0;
    await lab.open(/400 VMs/);
    const least = await height();
    await lab.open(/Finish the upgrade/);
    const fitted = await height();
    assert.ok(fitted > least + 100, `${fitted} and ${least}`);
    const nodes = lab.page.locator('.nodes .scroller');
    assert.ok(await nodes.evaluate((area) => area.scrollHeight <= area.clientHeight));
    await lab.page.getByRole('separator').press('ArrowDown');
    await lab.page.locator('.work:not(.fitted)').waitFor();
    assert.ok(Math.abs(fitted - (await height()) - 0.05 * DESKTOP.height) < 10);
  }));

void test('tables scroll sideways, and panels can be closed and enlarged with the keyboard', () =>
  visit(course, { viewport: LOW }, async (lab) => {
    const { keyboard } = lab.page;
    const titles = () => lab.page.locator('.panel-head h2').allTextContents();
    await lab.open(/Four nodes/);
    const rows = (
      await lab.run(
        'Get-VM | Format-Table Name,State,Status,Uptime,ComputerName,MemoryAssigned,IsClustered,Version,ProcessorCount',
      )
    ).split('\n');
    const heights = await lab.page
      .locator('.table')
      .evaluate((table) => [...table.getClientRects()].map(({ y }) => y));
    assert.equal(new Set(heights).size, rows.length);
    assert.ok(await lab.page.getByRole('log').evaluate((log) => log.scrollWidth > log.clientWidth));

    const before = await titles();
    await keyboard.press('Alt+m');
    await lab.panel('Nodes').waitFor({ state: 'detached' });
    assert.deepEqual(await titles(), ['Practice cluster', 'Console']);
    await assertTidy(lab.page);
    await keyboard.press('Alt+w');
    await lab.button('Show Console').and(lab.page.locator(':focus')).waitFor();
    assert.deepEqual(
      await titles(),
      before.filter((title) => title !== 'Console'),
    );
    await assertTidy(lab.page);
    await assertAccessible(lab.page);
    await lab.button('Show Timeline').click();
    await lab.page.reload();
    await lab.panel('Timeline').waitFor();
    assert.equal(await lab.panel('Console').count(), 0);
    await lab.loaded();
    await keyboard.press('Alt+c');
    await lab.page.locator('#command:focus').waitFor();

    await lab.open(/Build a cluster/);
    for (const title of ['Quorum', 'Storage']) assert.equal(await lab.panel(title).count(), 0, title);
  }));

void test('a VM keeps its row of the timeline when it gets and loses its role', () =>
  visit(course, {}, async (lab) => {
    await lab.open(/Patch a whole cluster/);
    for (const line of [
      'Add-ClusterVirtualMachineRole -VMName WIKI01',
      'Remove-ClusterGroup WIKI01 -RemoveResources -Force',
    ]) {
      await lab.run('advance 10s');
      assert.doesNotMatch(await lab.run(line), /error/i);
      const row = lab.page.locator('.track').filter({ hasText: 'WIKI01' });
      assert.equal(await row.count(), 1);
      assert.ok((await row.locator('.span').count()) > 1);
    }
  }));

void test('the picture agrees with the cmdlets', () =>
  visit(course, { reducedMotion: 'reduce' }, async (lab) => {
    await drainScene(lab);
    const rows = [...(await lab.run('Get-ClusterGroup')).matchAll(/^(.+?) +(HV\d\d) /gm)];
    assert.equal(rows.length, await lab.page.getByRole('listbox').getByRole('option').count());
    for (const [, role = '', owner = ''] of rows) await lab.tile(owner, role).waitFor();

    const tile = lab.tile('HV01', 'APP01');
    const percent = Number(/(\d+)%/.exec(await tile.innerText())?.[1]);
    const [bar, filled] = await tile
      .locator('.tile-progress, .tile-progress > span')
      .evaluateAll((parts) => parts.map((part) => part.clientWidth));
    assert.ok(
      Math.abs((filled ?? 0) - ((bar ?? 0) * percent) / 100) <= 1,
      `${percent} % fill ${filled} of ${bar}`,
    );
  }));

void test('the check of the layout notices cut and overlapping text', () =>
  visit(course, {}, async (lab) => {
    await lab.open(/Two nodes/);
    const title = lab.panel('Quorum').getByRole('heading');
    await title.evaluate((heading) => (heading.style.marginLeft = '-2rem'));
    await assert.rejects(assertTidy(lab.page), /cut at the side: Quorum/);
    await title.evaluate((heading) => (heading.style.margin = '0 -20rem 0 10rem'));
    await assert.rejects(assertTidy(lab.page), /overlap: Quorum/);
  }));
