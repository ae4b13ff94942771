// The largest cluster that Windows supports.
import assert from 'node:assert/strict';
import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { folder, visit, writePage } from './lab_page.ts';

const hosts = Array.from({ length: 64 }, (_, number) => `HV${number + 1}`);
const machines = Array.from({ length: 8000 }, (_, number) => `VM${number + 1}`);

void test('the course is below 5 MB', () => {
  writePage('labs.html');
  assert.ok(statSync(join(folder, 'labs.html')).size < 5_000_000);
});

void test('64 nodes with 8,000 VMs are a grid in which a VM is found and moved', () => {
  const lines = [
    ...hosts.map((host) => `host ${host} memory=512GiB`),
    'network Live bandwidth=25Gbit',
    `New-Cluster -Name LARGE -Node ${hosts.join(',')}`,
    ...machines.map(
      (vm, at) => `vm ${vm} on HV${(at % 64) + 1} memory=2GiB\nAdd-ClusterVirtualMachineRole -VMName ${vm}`,
    ),
  ];
  writeFileSync(join(folder, 'sandbox.scn'), lines.join('\n'));
  return visit(writePage('large.html', 'sandbox.scn'), {}, async ({ page }) => {
    // Locators by role would compute the accessible name of every cell.
    await page.locator('main[aria-busy=false] .node').nth(63).waitFor();
    assert.equal(await page.locator('.node .cell:not(.core)').count(), 8000);
    await page.locator('.nodes input').fill('VM8000');
    await page.keyboard.press('Enter');
    await page.locator('.inspected', { hasText: 'VM8000' }).waitFor();
    await page.locator('#command').fill('Move-ClusterVirtualMachineRole VM8000 -Node HV1');
    await page.keyboard.press('Enter');
    await page.locator('[aria-label="Roles on HV1"] > [data-key="role:VM8000"]').waitFor();
  });
});

void test('a laptop shows the names of 18 VMs whole, and the votes of 16 nodes in one line', () =>
  visit(`${writePage('labs.html')}#lab=patch-a-whole-cluster`, {}, async (lab) => {
    await lab.loaded();
    const cut = await lab.page
      .locator('.tile-name')
      .evaluateAll((names) =>
        names.filter((name) => name.scrollWidth > name.clientWidth).map((name) => name.textContent),
      );
    assert.deepEqual(cut, []);
    await lab.open(/16 nodes/);
    const votes = lab.panel('Quorum').getByText(/votes, \d needed/);
    assert.ok(((await votes.boundingBox())?.height ?? Infinity) < 16);
  }));
