// The script of the planner's worker. The page stops a job by ending its worker.
import { errorText } from '../format.ts';
import { Crash } from '../worker/module.ts';
import { Calculator } from './calculator.ts';
import type { Job, News } from './job.ts';

function tell(news: News): void {
  postMessage(news);
}

addEventListener('message', (event: MessageEvent<Job>) => {
  try {
    new Calculator(event.data, tell).run();
  } catch (error) {
    tell({ failure: error instanceof Crash ? `The simulator ${error.message}.` : errorText(error) });
  }
});
