// An updating run: it shows each node's state, and goes on after a reload.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible, assertTidy } from './appearance.ts';
import { visit, writePage } from './lab_page.ts';

void test('an updating run is seen on the nodes, and survives a reload', () =>
  visit(writePage('labs.html'), { viewport: { width: 1280, height: 590 } }, async (lab) => {
    await lab.open(/Patch a cluster with Cluster-Aware/);
    await lab.run('Start-ClusterNode HV03');
    await lab.node('HV03').getByText('Up', { exact: true }).waitFor();
    await lab.panel('Nodes').getByRole('button', { name: 'HVC01' }).click({ button: 'right' });
    await lab.page.getByRole('menuitem', { name: /Cluster-Aware Updating/ }).click();
    await lab.button('Apply updates').click();
    await lab.page.getByRole('dialog').waitFor({ state: 'detached' });
    await lab.panel('Nodes').getByText('Updating run in progress').waitFor();
    await lab.node('HV01').getByText('Waiting for its update').waitFor();

    await lab.page.reload();
    await lab.loaded();
    await lab.node('HV03').getByText('Updated').waitFor();
    await lab.setSpeed(600);
    await lab.panel('Task').getByText('Lab solved').waitFor();
    assert.equal(await lab.panel('Nodes').getByText('Updating run in progress').count(), 0);
    await lab.settled();
    await assertTidy(lab.page);
    await assertAccessible(lab.page);
  }));
