// Storage Spaces Direct: a repair that blocks a drain, and a volume that goes offline.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible, assertTidy } from './appearance.ts';
import { visit, writePage } from './lab_page.ts';

void test('the page shows a repair, and explains a refused drain and an offline volume', () =>
  visit(writePage('labs.html'), {}, async (lab) => {
    const [storage, properties] = [lab.panel('Storage'), lab.panel('Properties')];
    const node = (name: string) => lab.node(name).getByRole('button');
    await lab.open(/Storage Spaces Direct on four/);
    await storage.getByRole('button', { name: 'S2D on LAB' }).waitFor();
    assert.equal(await lab.choose(node('HV01'), /Drives$/, /Fail drive 1/), 'fault drive HV01 1 fail');
    await lab.node('HV01').getByText('Failed drive').waitFor();
    await lab.page.getByRole('img', { name: 'Time stands' }).waitFor({ state: 'detached' });
    await lab.button('Pause').click();
    // The repair has advanced until that click, so it begins again while time stands.
    await lab.run('undo');
    await lab.choose(node('HV01'), /Drives$/, /Fail drive 1/);
    await lab.run('advance 20min');
    const text = await storage
      .getByText(/^Repair [1-9]\d%/)
      .first()
      .innerText();
    const bar = storage.getByRole('progressbar').first();
    assert.equal(text, `Repair ${(await bar.getAttribute('value')) ?? ''}%`);

    await lab.choose(node('HV02'), /^Pause/, /^Drain roles/);
    await lab
      .panel('Console')
      .getByText(/ERROR_CLUSTER_SPACE_DEGRADED/)
      .waitFor();
    await properties.getByText(/error 5987.*HV01 is being repaired/).waitFor();
    await assertTidy(lab.page);
    await assertAccessible(lab.page);

    await lab.choose(node('HV03'), /Drives$/, /Disconnect drive 1/);
    await lab.run('advance 10s');
    await storage.getByRole('button', { name: /Test/ }).click();
    await properties.getByText(/The volume is offline.*HV03 has a drive that does not answer/).waitFor();
    await assertTidy(lab.page);

    await lab.run('fault host HV04 crash');
    await lab
      .panel('Quorum')
      .getByText(/The storage pool stops if HV01, HV02, or HV03 fails/)
      .waitFor();
    await lab.run('fault host HV02 crash');
    await lab.panel('Quorum').getByText('The storage pool has lost its quorum').waitFor();
  }));
