// Starts the lab page.
import { render } from 'preact';
import type { Contents, Source } from './connection.ts';
import { errorText } from './format.ts';
import { Page } from './parts/page.tsx';
import { connectToServer } from './server/connection.ts';
import { watchForAbsence } from './state/absence.ts';
import { acceptDroppedFiles } from './state/grading.ts';
import { problem } from './state/picture.ts';
import { begin, loading } from './state/session.ts';
import { followTheme } from './state/theme.ts';
import './style/page.css';
import { connectToWorker } from './worker/connection.ts';

/** To keep the file small, an earlier lab has "=NUMBER" for each line that it shares with the current one. */
function restoreSharedLines(sources: Source[]): void {
  for (const lab of sources.filter((source) => source.earlier)) {
    const lines = sources.find(({ name }) => name === lab.name)?.text.split('\n') ?? [];
    lab.text = lab.text.replace(/^=(\d+)$/gm, (_, number: string) => lines[Number(number)] ?? '');
  }
}

async function start(): Promise<void> {
  const contents = JSON.parse(document.getElementById('contents')?.textContent ?? '') as Contents;
  restoreSharedLines(contents.sources);
  if (contents.title !== undefined) document.title = contents.title;
  await begin(contents, contents.server ? connectToServer() : connectToWorker());
}

followTheme();
acceptDroppedFiles();
watchForAbsence();
document.getElementById('not-started')?.remove();
render(<Page />, document.getElementById('page') ?? document.body);
start().catch((error: unknown) => {
  loading.value = false;
  problem.value = `The simulator could not start. ${errorText(error)}`;
});
