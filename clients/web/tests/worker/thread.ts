// Like source/worker/main.ts, for a thread of Node.js. Some lines make it fail on purpose.
import { parentPort } from 'node:worker_threads';
import type { Request } from '../../source/worker/messages.ts';
import { Simulator } from '../../source/worker/simulator.ts';

const simulator = new Simulator((report) => parentPort?.postMessage(report));

parentPort?.on('message', (request: Request) => {
  const { call } = request;
  if (call.name === 'run' && call.line === 'test: hang')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  // No real input is known to trap, but a wrong argument breaks the engine's caller just as well.
  if (call.name === 'run' && call.line === 'test: fail') Object.assign(call, { name: 'frame' });
  simulator.receive(request);
});
