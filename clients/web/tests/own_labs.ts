// Small courses of a trainer, for the tests in which several trainees use one computer.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folder, type LabPage } from './lab_page.ts';

/** Writes labs whose task is to pause a node, and returns their folder. Each has the name of its key. */
export function writeLabs(name: string, nodes: Record<string, string>): string {
  const labs = join(folder, name);
  mkdirSync(labs, { recursive: true });
  for (const [lab, node] of Object.entries(nodes))
    writeFileSync(
      join(labs, `${lab}.scn`),
      `host A memory=8GiB\nhost B memory=8GiB\nhost C memory=8GiB\nNew-Cluster -Name L -Node A,B,C
task "Pause ${node}."\nhint "Suspend it."\nSuspend-ClusterNode ${node}\ncheck node ${node} State Paused\n`,
    );
  return labs;
}

export async function solve(lab: LabPage, node: string): Promise<void> {
  await lab.run(`Suspend-ClusterNode ${node}`);
  await lab.page.getByText('Lab solved').waitFor();
}
