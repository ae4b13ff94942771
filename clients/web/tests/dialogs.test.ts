// The dialogs that configure a cluster, in a laptop's window.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type LabPage, visit, writePage } from './lab_page.ts';
import { clusterButton, LOW, OpenDialog, openDialog } from './open_dialog.ts';

const url = writePage('labs.html');

async function createCluster(lab: LabPage): Promise<void> {
  const { keyboard } = lab.page;
  const dialog = new OpenDialog(lab);
  await lab.button('Create cluster…').focus();
  await keyboard.press('Enter');
  await dialog.field('HV01').and(lab.page.locator(':focus')).waitFor();
  await keyboard.press('Enter');
  await dialog.field('Cluster name').and(lab.page.locator(':focus[aria-invalid=true]')).waitFor();
  await keyboard.type('LAB');
  await keyboard.press('Shift+Tab');
  await keyboard.press('Space');
  await dialog.shows(
    'Test-Cluster -Node HV01,HV02,HV03',
    'New-Cluster -Name LAB -Node HV01,HV02,HV03 -NoStorage',
    'Get-ClusterAvailableDisk | Add-ClusterDisk',
  );
  await dialog.examine('create-cluster');
  await dialog.field('Add all eligible storage to the cluster').press('Space');
  await keyboard.press('Enter');
  await dialog.element.getByText('Done.').waitFor();
  await dialog.element.getByText(/ClusterApproved/).waitFor();
  await dialog.examine('create-cluster-report');
  await keyboard.press('Enter');
  await dialog.element.waitFor({ state: 'detached' });
}

async function addStorage(lab: LabPage): Promise<void> {
  const cluster = clusterButton(lab, 'LAB');
  let dialog = await openDialog(lab, cluster, 'Add disk…');
  await dialog.field(/^Disk 4/).uncheck();
  await dialog.shows(
    ...[1, 2, 3].map(
      (disk) => `Get-ClusterAvailableDisk | Where-Object Number -eq ${disk} | Add-ClusterDisk`,
    ),
  );
  await dialog.examine('add-disk');
  await dialog.closeWith('Add');
  await lab.settled();

  const disk = lab.panel('Storage').getByRole('button', { name: 'Cluster Disk 2' });
  dialog = await openDialog(lab, disk, 'Add to Cluster Shared Volumes…');
  await dialog.shows('Add-ClusterSharedVolume -Name "Cluster Disk 2"');
  await dialog.closeWith('Add');
  await lab.panel('Storage').getByText('Cluster Shared Volume').waitFor();

  dialog = await openDialog(lab, lab.node('HV01').locator('[data-key="vm:APP01"]'), 'Move storage…');
  await dialog.field('Folder on that volume').fill(`Ann's "$VMs"`);
  await dialog.shows(
    `Move-VMStorage -Name APP01 -DestinationStoragePath 'C:\\ClusterStorage\\Volume1\\Ann''s "$VMs"' -AsJob`,
  );
  await dialog.examine('move-storage');
  await lab.page.keyboard.press('Escape');
  await dialog.element.waitFor({ state: 'detached' });
}

async function configureQuorum(lab: LabPage): Promise<void> {
  const dialog = await openDialog(lab, clusterButton(lab, 'LAB'), 'Configure quorum…');
  await dialog.field('Witness').selectOption('Cloud witness');
  await dialog.press('OK');
  await dialog.element.getByText('Enter a value.').first().waitFor();
  await dialog.examine('quorum-problem');
  await dialog.field('Witness').selectOption('File share witness');
  await dialog.field('File share path').fill('no share');
  await dialog.field('HV03').uncheck();
  await dialog.press('OK');
  await dialog.element
    .getByRole('alert')
    .getByText(/expected a share/)
    .waitFor();
  await dialog.examine('quorum-refusal');
  await dialog.field('Witness').selectOption('Disk witness');
  await dialog.shows(
    'Set-ClusterQuorum -DiskWitness "Cluster Disk 1"',
    '(Get-ClusterNode HV03).NodeWeight = 0',
  );
  await dialog.closeWith('OK');
  await lab.panel('Storage').getByText('Disk Witness in Quorum').waitFor();
}

void test('a cluster is built from bare hosts, partly with the keyboard', () =>
  visit(url, { viewport: LOW }, async (lab) => {
    await lab.open(/Four hosts and spare disks/);
    await lab.setSpeed(600);
    await createCluster(lab);
    await addStorage(lab);
    await configureQuorum(lab);
  }));

async function orderOwners(lab: LabPage): Promise<void> {
  const dialog = await openDialog(lab, lab.tile('HV02', 'APP01'), 'Placement', 'Preferred owners…');
  await dialog.field('HV02').check();
  await dialog.field('HV04').check();
  await dialog.field('Move HV04 up').focus();
  await lab.page.keyboard.press('Enter');
  await lab.page.keyboard.press('Enter');
  await dialog.shows('Set-ClusterOwnerNode -Group APP01 -Owners HV04,HV02');
  await dialog.examine('preferred-owners');
  await dialog.closeWith('OK');
  await lab.panel('Properties').getByText('HV04, HV02').waitFor();
}

async function editProperty(lab: LabPage): Promise<void> {
  const dialog = new OpenDialog(lab);
  await lab.button('Change AntiAffinityClassNames').click();
  await dialog.field('AntiAffinityClassNames').fill('<b>a</b>\n$(b)');
  await dialog.shows(`(Get-ClusterGroup APP01).AntiAffinityClassNames = "<b>a</b>",'$(b)'`);
  await dialog.examine('property');
  await dialog.closeWith('OK');
  await lab.panel('Properties').getByText('{<b>a</b>, $(b)}').waitFor();
  assert.equal(await lab.page.locator(':focus').getAttribute('aria-label'), 'Change AntiAffinityClassNames');
}

void test('roles, VMs and hosts are configured in the dark theme', () =>
  visit(url, { viewport: LOW, colorScheme: 'dark' }, async (lab) => {
    await lab.open(/Four nodes/);
    await orderOwners(lab);
    await editProperty(lab);

    let dialog = await openDialog(
      lab,
      lab.tile('HV02', 'APP01'),
      'Settings',
      'Hardware and automatic actions…',
    );
    await dialog.field('Enable dynamic memory').check();
    await dialog.field('Virtual processors').fill('8');
    await dialog.press('OK');
    await dialog.element.getByRole('alert').waitFor();
    await dialog.examine('vm-settings');
    await dialog.closeWith('Cancel');

    dialog = await openDialog(lab, clusterButton(lab, 'LAB'), 'Live migration settings…');
    await dialog.field(/^Live Migration /).uncheck();
    await dialog.element.getByText(/MigrationExcludeNetworks/).waitFor();
    await dialog.examine('live-migration-settings');
    await dialog.closeWith('OK');

    dialog = await openDialog(lab, lab.node('HV02').getByRole('button'), 'Hyper-V', 'New virtual switch…');
    await dialog.field('Name').fill('Test; net');
    await dialog.field('Connection type').selectOption('Private');
    await dialog.shows('New-VMSwitch -Name "Test; net" -ComputerName HV02 -SwitchType Private');
    await dialog.examine('virtual-switch');
    await dialog.closeWith('OK');
    await lab.panel('Properties').getByText('Test; net (Private)').waitFor();
  }));
