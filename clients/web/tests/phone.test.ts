// The lab page on a phone. If PICTURES names a folder, it receives a picture.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { visit, writePage } from './lab_page.ts';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

void test('a tap only opens a submenu, and the labels of the timeline stay apart', () =>
  visit(`${writePage('labs.html')}#lab=first-live-migration`, PHONE, async (lab) => {
    await lab.loaded();
    await lab.node('HV01').getByRole('button', { name: /HV01/ }).first().tap();
    await lab.button(/^Actions/).tap();
    const entries = await lab.page.locator('.entry').count();
    await lab.page.getByRole('menuitem', { name: 'Restart or shut down' }).tap();
    await lab.page.getByRole('menu', { name: 'Restart or shut down' }).waitFor();
    assert.equal(await lab.page.locator('.entry').count(), entries);
    await lab.page
      .getByRole('menuitem', { name: /Restart-Computer/ })
      .first()
      .tap();
    await lab.page.locator('.entry', { hasText: 'Restart-Computer' }).waitFor();
    for (const time of ['1s', '5min', '5h', '100h']) {
      await lab.run(`advance ${time}`);
      const gaps = await lab.page
        .locator('.tick:visible, .axis .track-outage')
        .evaluateAll((ticks) =>
          ticks.map(
            (tick, at) =>
              (ticks[at + 1]?.getBoundingClientRect().left ?? innerWidth) -
              tick.getBoundingClientRect().right,
          ),
        );
      assert.ok(gaps.length > 1 && Math.min(...gaps) >= 0, `after ${time}: ${gaps.join()}`);
    }
    await lab.panel('Timeline').scrollIntoViewIfNeeded();
    if (process.env.PICTURES !== undefined)
      await lab.page.screenshot({ path: join(process.env.PICTURES, 'phone-lab.png') });
  }));
