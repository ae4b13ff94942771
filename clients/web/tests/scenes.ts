// States of the page that the tests examine and the manual shows.
import type { LabPage } from './lab_page.ts';

export async function courseScene(lab: LabPage): Promise<void> {
  await lab.loaded();
  await lab.page.getByRole('dialog').waitFor();
}

/** A drain with a finished, a running and a queued migration. */
export async function drainScene(lab: LabPage): Promise<void> {
  await lab.open(/Pause one node and drain another/);
  await lab.button('Pause').click();
  await lab.run('Suspend-ClusterNode HV02');
  await lab.run('Suspend-ClusterNode HV01 -Drain');
  await lab.run('await group DC01 OwnerNode HV03 within 1min');
  await lab.stepUntil(lab.tile('HV01', 'APP01').getByText(/Copying memory [3-9]\d%/));
  await lab.tile('HV01', 'APP01').click();
  await lab.panel('Properties').getByRole('heading', { name: 'APP01', exact: true }).waitFor();
}

/** Two failed nodes and a cut link, with an open menu. */
export async function failureScene(lab: LabPage): Promise<void> {
  await lab.open(/Four nodes/);
  await lab.button('Pause').click();
  for (const line of [
    '(Get-Cluster).ResiliencyDefaultPeriod = 0',
    'advance 30s',
    'fault host HV01 crash',
    'advance 100s',
    'fault interface "Live Migration" HV04 down',
    'advance 30s',
    'Get-ClusterNode',
  ])
    await lab.run(line);
  await lab.tile('HV02', 'APP01').click({ button: 'right' });
  await lab.page.getByRole('menuitem', { name: /^Live migration/ }).click();
}

export async function solvedScene(lab: LabPage): Promise<void> {
  await lab.open(/Live migration to a reinstalled node/);
  await lab.setSpeed(600);
  await lab.run('hint');
  await lab.run('Move-ClusterVirtualMachineRole WEB01 -Node HV03');
  await lab.run('Rename-VMSwitch External -NewName Production -ComputerName HV03');
  await lab.run('Move-ClusterVirtualMachineRole WEB01 -Node HV03');
  await lab.run('Get-VM -Nam');
  await lab.run('solution');
  await lab.settled();
}

export async function gridScene(lab: LabPage): Promise<void> {
  await lab.open(/400 VMs/);
  await lab.button('Pause').click();
  for (const line of ['fault host HV02 crash', 'Suspend-ClusterNode HV01 -Drain', 'advance 60s'])
    await lab.run(line);
}

/** Follows the entries of a menu of the migration panel. Returns the command that was shown. */
export async function pick(lab: LabPage, menu: string, ...entries: (string | RegExp)[]): Promise<string> {
  await lab.panel('Live migration').getByRole('button', { name: menu, exact: true }).click();
  return lab.follow(...entries);
}

/** Migrates the VM of the sandbox "Watch a live migration" to the other node. */
export async function migrate(lab: LabPage): Promise<void> {
  await lab.setSpeed(60);
  await pick(lab, 'Control code', 'Start the migration');
  await lab.settled();
  await lab
    .panel('Live migration')
    .getByText(/^(Succeeded|Failed)$/)
    .waitFor();
}
