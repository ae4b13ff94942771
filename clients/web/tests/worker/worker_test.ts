// engine.wasm and the worker, compared with the native program. tests/browser/engine.sh runs this.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { Frame, Source } from '../../source/connection.ts';
import { Engine } from '../../source/worker/engine.ts';
import { Supervisor } from '../../source/worker/supervisor.ts';

const root = process.env.WSFCSIM_ROOT ?? '';
const wasm = readFileSync(join(root, 'build/web/engine.wasm'));
const DRAIN = 'Suspend-ClusterNode N1 -Drain -Wait';

function native(...parts: string[]): { status: number | null; stdout: string } {
  return spawnSync(process.env.WSFCSIM ?? '', parts, { encoding: 'utf8', maxBuffer: 1 << 26 });
}

function linesOf(path: string): string[] {
  return readFileSync(join(root, path), 'utf8').trim().split('\n');
}

function withIncludes(path: string): string {
  return readFileSync(path, 'utf8').replace(
    /^include +"?(.*?)"? *$/gm,
    (_line, name: string) => `${withIncludes(join(dirname(path), name))}\n`,
  );
}

function cluster(nodes: number, vms: number): Source {
  const hosts = Array.from({ length: nodes }, (_, i) => `N${String(i + 1)}`);
  const lines = [
    ...hosts.map((host) => `host ${host} memory=1TiB`),
    'network LAN bandwidth=1Gbit',
    `New-Cluster -Name LAB -Node ${hosts.join(',')}`,
  ];
  for (let i = 0; i < vms; i++)
    lines.push(
      `vm VM${String(i)} on N${String((i % nodes) + 1)} memory=1GiB`,
      `Add-ClusterVirtualMachineRole -VMName VM${String(i)}`,
    );
  return { kind: 'scenario', name: 'cluster', title: 'Cluster', digest: '', text: lines.join('\n') };
}

/** Runs `action` with a connection that has loaded a small cluster. */
async function connected(action: (connection: Supervisor) => Promise<void>, beats = 2000): Promise<void> {
  const connection = new Supervisor(
    (receive) => {
      const worker = new Worker(new URL('thread.ts', import.meta.url)).on('message', receive);
      return { post: worker.postMessage.bind(worker), stop: () => void worker.terminate() };
    },
    wasm.toString('base64'),
    { beatMilliseconds: 50, beats, beatsAfterInterrupt: 40 },
  );
  try {
    await connection.load(cluster(3, 6));
    await action(connection);
  } finally {
    connection.close();
  }
}

async function frameWhere(connection: Supervisor, fits: (frame: Frame) => boolean): Promise<Frame> {
  for (let tries = 0; tries < 6000; tries++) {
    const frame = await connection.frame({});
    if (fits(frame)) return frame;
    await sleep(10);
  }
  throw new Error('The expected frame did not come.');
}

async function stateOf(connection: Supervisor, node: string): Promise<string | undefined> {
  return (await connection.frame({})).nodes.find(({ name }) => name === node)?.status.text;
}

void test('every scenario has its native digest and output', () => {
  const module = new WebAssembly.Module(wasm);
  const listed = linesOf('tests/vectors/scenario-digests.txt');
  mkdirSync('scenarios');
  for (const line of listed) {
    const name = line.slice(18);
    const text = withIncludes(join(root, 'scenarios', name));
    const engine = new Engine(module, { kind: 'scenario', name, title: name, digest: '', text });
    assert.equal(`${engine.text('digest')}  ${name}`, line);
    writeFileSync(join('scenarios', name.replaceAll('/', '-')), engine.text('scenario'));
  }
  mkdirSync('no-such-folder'); // The page takes the files of Get-ClusterLog for any destination.
  const { status, stdout } = native('run', 'scenarios');
  assert.equal(status, 0, stdout.slice(-3000));
  assert.ok(listed.length > 500);
});

void test('every solution solves its lab, here and when it is graded natively', () =>
  connected(async (connection) => {
    const names = linesOf('scenarios/labs/course.txt');
    mkdirSync('submissions');
    for (const name of names) {
      const text = withIncludes(join(root, 'scenarios/labs', `${name}.scn`));
      const source: Source = { kind: 'lab', name, title: name, digest: '', text };
      await connection.load(source);
      assert.equal((await connection.frame({})).lab?.solved, false, name);
      await connection.run('solution');
      await connection.setClock({ mode: 'paused', speed: 5 });
      for (const line of (await connection.frame({})).lab?.solution ?? []) {
        const [answer] = await Promise.all([connection.run(line), connection.skipWait()]);
        assert.equal(answer.error, undefined, `${name}: ${line}`);
      }
      await connection.load(source, connection.work());
      assert.equal((await connection.frame({})).lab?.solved, true, name);
      writeFileSync(join('submissions', `${name}.txt`), await connection.submission('Kim'));
    }
    const { status, stdout } = native('lab', 'grade', 'submissions');
    assert.equal(status, 0, stdout);
    assert.equal(stdout.match(/^Kim .*(?<!not) solved /gim)?.length, names.length, stdout);
  }));

void test('a drain is seen while its command waits, and goes on after an interruption', () =>
  connected(async (connection) => {
    const answer = connection.run(DRAIN);
    await frameWhere(connection, (frame) => frame.workloads.some((vm) => (vm.migration?.percent ?? 0) > 0));
    await connection.interrupt();
    assert.equal((await answer).result, 'interrupted');
    await connection.setClock({ mode: 'auto', speed: 1000 });
    const end = await frameWhere(connection, (frame) => !frame.ticking);
    assert.ok(end.workloads.every(({ node }) => node !== 'N1'));
  }));

void test('frames come while a long wait computes', () =>
  connected(async (connection) => {
    await connection.run('fault host N3 crash every=1min for=30s');
    const answer = connection.run('advance 30000d');
    const first = await connection.frame({});
    await frameWhere(connection, (frame) => frame.time > first.time);
    await connection.interrupt();
    assert.deepEqual(await answer, { result: 'interrupted', output: '' });
  }));

void test('columns and completions count like JavaScript', () =>
  connected(async (connection) => {
    const line = 'Move-ClusterGroup "Büro 😀" -No';
    assert.equal((await connection.complete(line)).from, line.indexOf('-No'));
    assert.equal((await connection.run(`${line}thing`)).column, line.indexOf('-No') + 1);
  }));

void test('a refused load leaves the cluster alone, and a new one begins a generation', () =>
  connected(async (connection) => {
    await connection.run('Suspend-ClusterNode N2');
    const { cursor } = await connection.frame({});
    const work = connection.work();
    await assert.rejects(connection.load(cluster(3, 6), work.slice(0, -3)), /damaged/);
    await assert.rejects(connection.load({ ...cluster(1, 0), text: 'host\n' }), /cluster:1: /);
    assert.equal(await stateOf(connection, 'N2'), 'Paused');
    assert.equal(connection.work(), work);
    const waiting = connection.run(DRAIN);
    await connection.load(cluster(3, 6));
    assert.equal((await waiting).result, 'interrupted');
    assert.ok((await connection.frame({ cursor })).cursor.generation > cursor.generation);
  }));

void test('patterns are matched', () =>
  connected(async (connection) => {
    const line = String.raw`'Łódź=12' -replace '(?<n>\p{L}+)=(?=1)(\d+)', '$1 $2'`;
    const parts: string[] = [];
    const { output } = await connection.type(line, (part) => parts.push(part));
    assert.equal([...parts, output].join('').trim(), '12 Łódź');
  }));

void test('a worker that fails or hangs is replaced, and the work is kept', () =>
  connected(async (connection) => {
    await connection.run('Suspend-ClusterNode N2');
    await assert.rejects(connection.run('test: fail'), /restarted with your work/);
    assert.equal(await stateOf(connection, 'N2'), 'Paused');

    const { cursor } = await connection.frame({});
    const hanging = connection.run('test: hang');
    assert.equal((await connection.frame({ cursor })).ticking, true);
    await connection.interrupt();
    assert.match((await hanging).output, /was stopped/);
    assert.ok((await connection.frame({ cursor })).cursor.generation > cursor.generation);

    await assert.rejects(connection.run('test: hang'), /did not answer/);
    assert.equal(await stateOf(connection, 'N2'), 'Paused');
    assert.match((await connection.run('undo')).output, /Suspend-ClusterNode N2/);
  }, 60));

void test('64 nodes with 8,000 VMs can be drained', () =>
  connected(async (connection) => {
    await connection.load(cluster(64, 8000));
    await connection.setClock({ mode: 'auto', speed: 2000 });
    assert.equal((await connection.run(DRAIN)).result, 'done');
    const { workloads } = await connection.frame({});
    assert.equal(workloads.filter(({ memory, node }) => memory !== undefined && node !== 'N1').length, 8000);
  }));

void test('typed PowerShell reports its output while it runs, and can be interrupted', () =>
  connected(async (connection) => {
    const ignore = (): void => undefined;
    assert.equal(await connection.isIncomplete('Get-VM |'), true);
    let printed = '';
    const endless = connection.type('$i = 0; while ($true) { (++$i) }', (output) => (printed += output));
    await frameWhere(connection, () => printed.startsWith('1\n2\n'));
    await connection.interrupt();
    assert.equal((await endless).result, 'interrupted');
    const wrong = await connection.type("'ä' + $unset", ignore);
    assert.deepEqual([wrong.result, wrong.column], ['invalid', 7]);

    await connection.type('Get-ClusterGroup VM* | % { $_.Priority = 3000 }', ignore);
    assert.equal(connection.work().match(/^[>+].*Priority = 3000$/gm)?.length, 6);
    assert.equal(connection.work().match(/^>/gm)?.length, 1);
  }));
