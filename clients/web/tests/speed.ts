// Prints the lab page's figures for docs/performance.md. `tools/bench_tasks page` runs this.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Engine } from '../source/worker/engine.ts';
import { folder, type LabPage, setting, visit, writePage } from './lab_page.ts';

const SMALL = join(setting('CLUSTERS'), 'small.scn');
const LARGE = join(setting('CLUSTERS'), 'large.scn');
const DRAIN_AND_FAILBACK =
  'Suspend-ClusterNode NODE1 -Drain -Wait\nResume-ClusterNode NODE1 -Failback Immediate\nadvance 1h\n';

function medianOfThree(measure: () => number): number {
  return [measure(), measure(), measure()].sort((a, b) => a - b)[1] ?? NaN;
}

function nativeSeconds(text: string): number {
  const file = join(folder, 'native.scn');
  writeFileSync(file, text);
  const { status, stderr } = spawnSync('time', ['-f', '%U %S', setting('WSFCSIM'), 'run', file], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  // 1 means differences: the scenario has no expected outputs.
  assert.ok(status === 0 || status === 1, stderr);
  const [user = NaN, system = NaN] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return user + system;
}

function compareWithNative(module: WebAssembly.Module, name: string, text: string): void {
  let bytes = 0;
  const seconds = medianOfThree(() => {
    const start = process.cpuUsage();
    const engine = new Engine(module, { kind: 'scenario', name, title: name, digest: '', text });
    bytes = (Reflect.get(engine, 'memory') as WebAssembly.Memory).buffer.byteLength;
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  });
  const ratio = seconds / medianOfThree(() => nativeSeconds(text));
  console.log(`${name}: ${seconds.toFixed(2)} s, ${ratio.toFixed(1)} times native, ${bytes >> 20} MiB`);
}

/** Returns the times between the browser's frames during five seconds, in milliseconds. */
function frameTimes(lab: LabPage): Promise<number[]> {
  return lab.page.evaluate(async () => {
    const times: number[] = [];
    const start = await new Promise(requestAnimationFrame);
    for (let last = start; last - start < 5000;) {
      const now = await new Promise(requestAnimationFrame);
      times.push(now - last);
      last = now;
    }
    return times;
  });
}

/** The page opens first the scenario that is named sandbox.scn. */
function pageOf(scenario: string): string {
  copyFileSync(scenario, join(folder, 'sandbox.scn'));
  return writePage('sandbox.html', 'sandbox.scn');
}

/** Opens a page. If nodes are given, it drains them at that speed, with `role` selected. */
function watch(name: string, url: string, drained: string[] = [], speed = 1, role?: string): Promise<void> {
  return visit(url, {}, async (lab) => {
    await lab.page.locator('main[aria-busy=false] .node').first().waitFor();
    const opened = await lab.page.evaluate(() => performance.now());
    const nodes = await lab.page.locator('.node').count();
    console.log(`${name}: first picture of ${nodes} nodes after ${(opened / 1000).toFixed(2)} s`);
    if (drained.length === 0) return;
    await lab.setSpeed(speed);
    if (role !== undefined) await lab.page.locator(`[data-key="role:${role}"]`).click();
    for (const node of drained) await lab.run(`Suspend-ClusterNode ${node} -Drain`);
    const time = await lab.page.getByRole('timer').innerText();
    const times = await frameTimes(lab);
    assert.equal(await lab.panel('Live migration').isVisible(), role !== undefined);
    assert.notEqual(await lab.page.getByRole('timer').innerText(), time, 'the clock stood');
    console.log(`${name}: ${times.length / 5} frames a second, longest ${Math.max(...times).toFixed(0)} ms`);
  });
}

async function main(): Promise<void> {
  const module = new WebAssembly.Module(
    readFileSync(join(dirname(setting('WSFCSIM')), '../web/engine.wasm')),
  );
  compareWithNative(module, '1,500 drains', readFileSync(SMALL, 'utf8') + DRAIN_AND_FAILBACK.repeat(1500));
  compareWithNative(module, 'creating 8,000 VMs', readFileSync(LARGE, 'utf8'));
  compareWithNative(module, 'the same with a drain', readFileSync(LARGE, 'utf8') + DRAIN_AND_FAILBACK);

  const course = writePage('course.html');
  console.log(`the course: ${(statSync(join(folder, 'course.html')).size / 1e6).toFixed(1)} MB`);
  await watch('the course', course);
  await watch('400 VMs', pageOf(SMALL), ['NODE1', 'NODE2'], 60);
  await watch('400 VMs with the migration panel', pageOf(SMALL), ['NODE1', 'NODE2'], 60, 'VM1');
  await watch('8,000 VMs', pageOf(LARGE), ['NODE1'], 5);
}

void main();
