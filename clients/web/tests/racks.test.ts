// The lab of two server rooms, solved with the mouse.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type LabPage, visit, writePage } from './lab_page.ts';
import { clusterButton, openDialog, takePicture } from './open_dialog.ts';

const ROOMS = { East: ['EAST1', 'EAST2'], West: ['WEST1', 'WEST2'] };

const nodeButton = (lab: LabPage, name: string) => lab.node(name).getByRole('button', { name, exact: true });

const reached = (lab: LabPage, goal: string) =>
  lab.page.locator('.checks li.tone-good', { hasText: goal }).waitFor();

async function describeRooms(lab: LabPage): Promise<void> {
  for (const [rack, nodes] of Object.entries(ROOMS)) {
    let dialog = await openDialog(lab, clusterButton(lab, 'CAMPUS'), 'New rack…');
    await dialog.field('Name').fill(rack);
    await dialog.shows(`New-ClusterFaultDomain -Name ${rack} -Type Rack`);
    if (rack === 'East') await dialog.examine('new-rack');
    await dialog.closeWith('Create');
    for (const node of nodes) {
      dialog = await openDialog(lab, nodeButton(lab, node), 'Choose a rack…');
      await dialog.field('Rack').selectOption(rack);
      await dialog.shows(`Set-ClusterFaultDomain -Name ${node} -Parent ${rack}`);
      if (node === 'WEST2') await dialog.examine('choose-rack');
      await dialog.closeWith('OK');
      await lab.node(node).getByText(`Rack ${rack}`).waitFor();
    }
  }
}

async function buildStorage(lab: LabPage): Promise<void> {
  const cluster = clusterButton(lab, 'CAMPUS');
  let dialog = await openDialog(lab, cluster, 'Configure quorum…');
  await dialog.field('Witness').selectOption('File share witness');
  await dialog.field('File share path').fill('\\\\gatehouse\\witness');
  await dialog.closeWith('OK');
  dialog = await openDialog(lab, cluster, 'Enable Storage Spaces Direct…');
  await dialog.closeWith('Enable');
  await lab.settled();
  const pool = lab.panel('Storage').getByRole('button', { name: 'S2D on CAMPUS' });
  dialog = await openDialog(lab, pool, 'New volume…');
  await dialog.field('Resiliency').selectOption('Four-way mirror, over two racks');
  await dialog.shows(
    'New-Volume -FriendlyName Data1 -Size 100GB -ResiliencySettingName Mirror -PhysicalDiskRedundancy 3',
  );
  await dialog.closeWith('Create');
  await lab.settled();
}

async function protectVm(lab: LabPage): Promise<void> {
  const vm = lab.node('EAST1').locator('[data-key="vm:ERP01"]');
  const dialog = await openDialog(lab, vm, 'Move storage…');
  await dialog.closeWith('Start');
  await reached(lab, 'is on a volume');
  await lab.settled();
  await lab.choose(vm, /^Virtual machine/, /^Make highly available/);
  await lab.tile('EAST1', 'ERP01').waitFor();
}

void test('a pool over two racks is built with the mouse, and survives a room and a node', () =>
  visit(writePage('labs.html'), {}, async (lab) => {
    await lab.open(/Survive the loss of a server room/);
    await lab.setSpeed(600);
    await describeRooms(lab);
    await buildStorage(lab);
    await protectVm(lab);
    for (const node of ROOMS.West) await lab.choose(nodeButton(lab, node), /Power off/);
    await reached(lab, 'has run alone for 2 min');
    await lab.settled();
    assert.equal(await lab.page.getByText('Lab solved').count(), 0);
    await lab.choose(nodeButton(lab, 'EAST2'), /Power off/);
    await lab.page.getByText('Lab solved').waitFor();
    await takePicture(lab, 'two-rooms');
  }));
