// The script of the worker.
import { errorText } from '../format';
import { Grader, type GradingJob } from './grader';
import type { Request } from './messages';
import { Simulator } from './simulator';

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
