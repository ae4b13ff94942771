// Prints how long the page takes to grade a class, for docs/performance.md. `tools/bench_tasks page` runs this.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folder, setting, visit, writePage } from './lab_page.ts';

const recorded = join(setting('WSFCSIM_SOURCE'), 'tests/vectors/release-0.4.0/labs/course.txt');
const labs = readFileSync(recorded, 'utf8')
  .split(/^(?=wsfcsim submission)/m)
  .filter((_, at) => at % 7 === 1);
const files = Array.from({ length: 30 }, (_, at) => join(folder, `${at}.txt`));
for (const [at, file] of files.entries())
  writeFileSync(file, `wsfcsim course 1\ntrainee: T${at}\nlabs: ${labs.length}\n\n${labs.join('')}`);

void visit(writePage('labs.html'), {}, async (lab) => {
  const browser = (await lab.page.context().browser()?.newBrowserCDPSession()) ?? assert.fail();
  const used = async (): Promise<number> =>
    (await browser.send('SystemInfo.getProcessInfo')).processInfo.reduce(
      (sum, { cpuTime }) => sum + cpuTime,
      0,
    );
  await lab.loaded();
  await lab.button('Grade a class').click();
  const [chooser] = await Promise.all([
    lab.page.waitForEvent('filechooser'),
    lab.button('Choose files').click(),
  ]);
  const before = await used();
  await chooser.setFiles(files);
  await lab.page.locator('.grades').waitFor();
  const seconds = (await used()) - before;
  assert.equal(await lab.page.locator('td.solved').count(), 300);
  const { stderr } = spawnSync(
    'time',
    ['-f', '%U %S', setting('WSFCSIM'), 'lab', 'grade', '--by-trainee', ...files],
    { encoding: 'utf8' },
  );
  const [user = NaN, system = NaN] = stderr.trim().split(/\s/).slice(-2).map(Number);
  console.log(
    `30 trainees with 10 labs: ${seconds.toFixed(2)} s in all processes of Chromium, ${(seconds / (user + system)).toFixed(1)} times native`,
  );
});
