// The script of the worker.
import { errorText } from '../format.ts';
import { Grader, type GradingJob } from './grader.ts';
import type { Request } from './messages.ts';
import { Simulator } from './simulator.ts';

const simulator = new Simulator((report) => {
  postMessage(report);
});

function grade(job: GradingJob): void {
  try {
    postMessage({ grades: new Grader(job).run((done) => postMessage({ done })) });
  } catch (error) {
    postMessage({ failure: errorText(error) });
  }
}

addEventListener('message', ({ data }: MessageEvent<Request | GradingJob>) => {
  if ('files' in data) grade(data);
  else simulator.receive(data);
});
