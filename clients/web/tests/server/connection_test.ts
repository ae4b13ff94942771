// The page's Connection against a real `wsfcsim serve`. tests/serve/page_connection.sh runs it.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection, Frame, Source } from '../../source/connection.ts';
import { connectToServer } from '../../source/server/connection.ts';

const LAB: Source = {
  kind: 'lab',
  name: 'move',
  title: 'Move',
  digest: '',
  text: `host A memory=8GiB
host B memory=8GiB
network N bandwidth=1Gbit
New-Cluster -Name C -Node A,B
vm Vé on A memory=4GiB
Add-ClusterVirtualMachineRole -VMName Vé
task "Move it."
hint "Live."
check group Vé OwnerNode B
`,
};
const MOVE = 'Move-ClusterVirtualMachineRole Vé B';

// What a browser supplies.
const address = { hash: '', origin: 'http://127.0.0.1:0' };
const nodeFetch = fetch;
Object.assign(globalThis, {
  location: address,
  fetch: (path: string, options: RequestInit) => nodeFetch(address.origin + path, options),
});

function variable(name: string): string {
  return new RegExp(`^export ${name}=(.*)$`, 'm').exec(readFileSync('ready', 'utf8'))?.[1] ?? '';
}

/** After the first time, the server has the same port and tokens. */
async function startServer(): Promise<ChildProcess> {
  const options = ['--http', new URL(address.origin).host, '--token-file', 'tokens', '--ready', 'ready'];
  const server = spawn(process.env.WSFCSIM ?? 'wsfcsim', ['serve', '--clock', 'paused', ...options], {
    stdio: 'ignore',
  });
  while (!existsSync('ready')) {
    assert.equal(server.exitCode, null);
    await sleep(10);
  }
  address.origin = variable('WSFCSIM_URL');
  address.hash = `#token=${variable('WSFCSIM_TOKEN')}`;
  return server;
}

async function stop(server: ChildProcess): Promise<void> {
  if (server.exitCode === null && server.kill()) await once(server, 'exit');
}

function withServer(
  name: string,
  body: (connection: Connection, server: ChildProcess) => Promise<void>,
): void {
  void test(name, { timeout: 120_000 }, async () => {
    const server = await startServer();
    try {
      const connection = connectToServer();
      await connection.load(LAB);
      await body(connection, server);
    } finally {
      await stop(server);
    }
  });
}

async function until(connection: Connection, condition: (frame: Frame) => boolean): Promise<Frame> {
  for (;;) {
    const frame = await connection.frame({});
    if (condition(frame)) return frame;
    await sleep(10);
  }
}

const migrates = (frame: Frame) => frame.workloads.some((workload) => workload.migration);

withServer('a command waits while the clock is paused, and a hint leaves it alone', async (connection) => {
  const move = connection.run(MOVE);
  const before = await until(connection, migrates);
  assert.equal((await connection.run('hint')).output, 'Live.\n');
  // The next event is that the role turns Pending.
  await connection.step();
  const stepped = await connection.frame({});
  assert.deepEqual([stepped.time - before.time, stepped.ticking], [100_000, false]);
  await connection.setClock({ mode: 'auto', speed: 600 });
  assert.equal((await move).result, 'done');
  await connection.setClock({ mode: 'paused', speed: 600 });
  const after = await connection.frame({ inspect: { kind: 'role', name: 'Vé' } });
  assert.deepEqual(
    [after.clock, after.lab?.solved, after.inspection?.name],
    [{ mode: 'paused', speed: 600 }, true, 'Vé'],
  );
  assert.match(await connection.submission('Ada'), /^trainee: Ada$/m);
  assert.match(await connection.scenario(), new RegExp(`^${MOVE}$`, 'm'));
});

withServer('an interrupted command goes on without its wait', async (connection) => {
  const move = connection.run(MOVE);
  await until(connection, migrates);
  await connection.interrupt();
  assert.equal((await move).result, 'interrupted');
  assert.equal((await connection.run('advance 5min')).result, 'done');
  assert.equal((await connection.frame({})).lab?.solved, true);
});

withServer('answers say what went wrong, and where', async (connection) => {
  const invalid = await connection.run('Get-ClusterNode -Nonsense');
  assert.deepEqual([invalid.result, invalid.column], ['invalid', 17]);
  assert.equal((await connection.run('Resume-ClusterNode A')).result, 'refused');
  assert.equal((await connection.run('Get-ClusterLog -Destination .')).files?.length, 2);
  assert.deepEqual(await connection.complete('Move-ClusterGroup Vé -Node '), {
    from: 27,
    candidates: ['A', 'B'],
  });
  await assert.rejects(connection.load({ ...LAB, text: `\nhots X\n${LAB.text}` }), /^Error: Line 2: /);
  await assert.rejects(connection.submission(' '), /name/);
});

withServer('the token is read from the address for every request', async (connection) => {
  address.hash = '#token=wrong';
  await assert.rejects(connection.frame({}), /no valid token/);
  address.hash = `#token=${variable('WSFCSIM_VIEW_TOKEN')}`;
  assert.equal((await connection.frame({})).readOnly, true);
  await assert.rejects(connection.run(MOVE), /only allows watching/);
  address.hash = '#inspector';
  assert.equal((await connection.frame({})).readOnly, true);
});

withServer('the page recovers from a restart, and its lists begin again', async (connection, server) => {
  const before = await connection.frame({});
  assert.deepEqual((await connection.frame({ cursor: before.cursor })).events, []);
  await stop(server);
  await assert.rejects(connection.frame({ cursor: before.cursor }), /does not answer/);
  const again = await startServer();
  try {
    await connection.load(LAB); // the server is then at the same generation as before
    const after = await connection.frame({ cursor: before.cursor });
    assert.notEqual(after.cursor.generation, before.cursor.generation);
    assert.deepEqual(after.events, before.events);
  } finally {
    await stop(again);
  }
});
