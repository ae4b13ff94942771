// The Connection of the single file: the simulator runs in a worker, from the page's own content.
import type { Connection } from '../connection.ts';
import { embedded, workerAddress } from './embedded.ts';
import type { Report } from './messages.ts';
import { Supervisor, type Thread } from './supervisor.ts';

function startWorker(address: string, receive: (report: Report) => void): Thread {
  const worker = new Worker(address);
  worker.addEventListener('message', (event: MessageEvent<Report>) => {
    receive(event.data);
  });
  worker.addEventListener('error', (event) => {
    receive({ crash: `could not run in this browser (${event.message || 'the worker did not start'})` });
  });
  return {
    post: (request) => {
      worker.postMessage(request);
    },
    stop: () => {
      worker.terminate();
    },
  };
}

/** The first `load` starts the worker. */
export function connectToWorker(): Connection {
  const address = workerAddress();
  return new Supervisor((receive) => startWorker(address, receive), embedded('engine'));
}
