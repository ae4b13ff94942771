// A trainee builds a cluster with the mouse, repairs a storage pool in the console, and hands in one file.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { assertAccessible, assertTidy } from './appearance.ts';
import { DESKTOP, folder, type LabPage, LAPTOP, setting, visit, writePage } from './lab_page.ts';
import { clusterButton, LOW, openDialog, takePicture } from './open_dialog.ts';

async function examineInAllSizes(lab: LabPage, picture: string): Promise<void> {
  await lab.settled();
  for (const size of [DESKTOP, LAPTOP, LOW]) {
    await lab.page.setViewportSize(size);
    await assertTidy(lab.page);
    await takePicture(lab, `${picture}-${size.width}`);
  }
  await assertAccessible(lab.page);
}

/** Only names and addresses are typed. */
async function buildWithTheMouse(lab: LabPage): Promise<void> {
  const host = (name: string) => lab.node(name).getByRole('button', { name, exact: true });
  await lab.open(/Build a cluster and add a node/);
  await lab.setSpeed(600);
  let dialog = await openDialog(lab, host('HV01'), 'Validate configuration…');
  await dialog.field('HV03').uncheck();
  await dialog.shows('Test-Cluster -Node HV01,HV02');
  await dialog.press('Validate');
  await dialog.element.getByText(/ClusterApproved/).waitFor();
  await dialog.closeWith('Finish');

  await lab.button('Create cluster…').click();
  await dialog.field('HV03').uncheck();
  await dialog.field('Cluster name').fill('HVC01');
  await dialog.field('IP address').fill('10.0.10.50');
  await dialog.field('Run the validation tests first').uncheck();
  await dialog.shows('New-Cluster -Name HVC01 -Node HV01,HV02 -StaticAddress 10.0.10.50 -NoStorage');
  await dialog.examine('first-day-create');
  await dialog.press('Create');
  await dialog.closeWith('Finish');

  dialog = await openDialog(lab, clusterButton(lab, 'HVC01'), 'Configure quorum…');
  await dialog.field('Witness').selectOption('File share witness');
  await dialog.field('File share path').fill('\\\\NAS01\\Witness');
  await dialog.closeWith('OK');

  dialog = await openDialog(lab, clusterButton(lab, 'HVC01'), 'Add node…');
  await dialog.shows('Test-Cluster -Node HV01,HV02,HV03', 'Add-ClusterNode -Name HV03 -NoStorage');
  await dialog.closeWith('Add');
  await lab.page.getByText('Lab solved').waitFor();
}

async function repairInTheConsole(lab: LabPage): Promise<void> {
  await lab.open(/Find out why every drain is refused/);
  await lab.setSpeed(600);
  assert.match(await lab.run('Suspend-ClusterNode HV01 -Drain'), /ERROR_CLUSTER_SPACE_DEGRADED/);
  await lab.run("$drives = Get-PhysicalDisk | ? { $_.HealthStatus -ne 'Healthy' }");
  assert.match(
    await lab.run('$drives | % { "$($_.SerialNumber): $($_.OperationalStatus)" }'),
    /^HV03-2: .*Maintenance/,
  );
  await lab.run('$drives | Disable-StorageMaintenanceMode');
  await lab.run("while ((Get-VirtualDisk).HealthStatus -ne 'Healthy') { Start-Sleep 60 }");
  await lab.run('Suspend-ClusterNode HV01 -Drain -Wait');
  await lab.page.getByText('Lab solved').waitFor();
}

/** The exit code is not used: it says whether every lab was solved. */
function classTable(submission: string, ...options: string[]): string {
  const words = ['lab', 'grade', '--by-trainee', submission, ...options];
  return spawnSync(setting('WSFCSIM'), words, { encoding: 'utf8', cwd: folder }).stdout;
}

void test('a cluster is built with the mouse, a storage lab is solved in the console, and both are graded', async () => {
  await visit(writePage('labs.html'), { viewport: LOW }, async (lab) => {
    await buildWithTheMouse(lab);
    await examineInAllSizes(lab, 'first-day-cluster');
    await repairInTheConsole(lab);
    await examineInAllSizes(lab, 'first-day-storage');

    const submission = await lab.submitAll('Ann Lee');
    const [labs = [], results = []] = classTable(submission)
      .split(/\r?\n/)
      .map((row) => row.replaceAll('"', '').split(','));
    assert.deepEqual(results.slice(0, 2), ['Ann Lee', '2']);
    assert.deepEqual(
      labs.filter((_name, column) => results[column] === 'solved'),
      ['build-a-cluster', 'a-drain-that-storage-refuses'],
    );
    classTable(submission, '--out', 'class.html');
  });
  await visit(pathToFileURL(join(folder, 'class.html')).href, {}, async (table) => {
    await table.page.getByRole('row', { name: 'Ann Lee 2 solved' }).waitFor();
    await takePicture(table, 'first-day-class');
    await assertAccessible(table.page);
  });
});
