// The page beside real PowerShell, on `wsfcsim serve`.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { folder, setting, visit, wsfcsim } from './lab_page.ts';
import { clusterButton, LOW, openDialog } from './open_dialog.ts';

type Variables = Record<string, string | undefined>;

async function withServer(use: (variables: Variables, stop: () => void) => Promise<void>): Promise<void> {
  const ready = join(folder, 'ready.env');
  const words = ['serve', '--http', '127.0.0.1:0', '--clock', 'watch', '--ready', ready];
  const server = spawn(setting('WSFCSIM'), words, { stdio: 'ignore' });
  const ended = once(server, 'exit');
  try {
    while (!existsSync(ready)) {
      assert.equal(server.exitCode, null, 'the server did not start');
      await sleep(20);
    }
    const lines = [...readFileSync(ready, 'utf8').matchAll(/^export (\w+)='?(.*?)'?$/gm)];
    await use(Object.fromEntries(lines.map(([, name = '', value]) => [name, value])), () => server.kill());
  } finally {
    server.kill();
    await ended;
  }
}

function pageUrl(variables: Variables, token: string | undefined): string {
  return `${variables.WSFCSIM_URL ?? ''}/#token=${token ?? ''}`;
}

void test('a lab is solved in PowerShell and watched in the page', () =>
  withServer((variables) =>
    visit(pageUrl(variables, variables.WSFCSIM_TOKEN), {}, async (lab) => {
      await lab.open(/Live migration to a reinstalled node/);
      await lab.run('Rename-VMSwitch External -NewName Production -ComputerName HV03');
      await lab.button('Pause').click();
      await lab.button('Pause').and(lab.page.locator('[aria-pressed=true]')).waitFor();
      const moving = promisify(execFile)(
        setting('WSFCSIM'),
        [
          'powershell',
          '--',
          '-NoProfile',
          '-Command',
          '(Move-ClusterVirtualMachineRole WEB01 -Node HV03).OwnerNode.Name',
        ],
        { env: { ...process.env, WSFCSIM_SERVER: variables.WSFCSIM_SERVER } },
      );
      await Promise.race([lab.tile('HV01', 'WEB01').getByText('Setting up').waitFor(), moving]);
      await lab.stepUntil(lab.tile('HV01', 'WEB01').getByText('Copying memory'));
      await lab.setSpeed(60);
      await lab.button('Auto').click();
      await lab.tile('HV03', 'WEB01').waitFor();
      assert.match((await moving).stdout, /HV03/);
      await lab.page.getByText('Lab solved').waitFor();
      assert.match(wsfcsim('lab', 'grade', await lab.submit('Ann')), /Ann .* solved +(\d) of \1/);
    }),
  ));

void test('a lab with work is not replaced before the work is saved', () =>
  withServer((variables) =>
    visit(pageUrl(variables, variables.WSFCSIM_TOKEN), {}, async (lab) => {
      await lab.open(/^1\. /);
      await lab.button('Next lab').click(); // there is no work yet
      await lab.page.getByText('Lab 2 of').waitFor();
      await lab.button(/^Hint/).click();
      await lab.run('Suspend-ClusterNode HV02');
      await lab.restart();
      await lab.setSpeed(600);
      await lab.run('Move-ClusterVirtualMachineRole SQL01 -Node HV03');
      await lab.page.getByText('Lab solved').waitFor();
      await lab.open(/ 2\. /);
      await lab.page.getByRole('dialog').waitFor({ state: 'detached' });
      await lab.button('Next lab').click();
      await lab.button('Cancel').click();
      await lab.page.getByText('Lab solved').waitFor();

      await lab.button('Next lab').click();
      await lab.giveName('Ann');
      const file = await lab.download(() => lab.button('Save the work').click());
      assert.match(wsfcsim('lab', 'grade', file), /^Ann .* solved +1 of 1 +1 +no/m);
      await lab.button(/^The file has arrived/).click();
      await lab.page.getByText('Lab 3 of').waitFor();
    }),
  ));

void test('what the course counts as solved can be submitted after PowerShell has started another lab', () =>
  withServer((variables) =>
    visit(pageUrl(variables, variables.WSFCSIM_TOKEN), {}, async (lab) => {
      await lab.open(/^2\. /);
      await lab.setSpeed(600);
      await lab.run('Move-ClusterVirtualMachineRole SQL01 -Node HV03');
      await lab.page.getByText('Lab solved').waitFor();
      await lab.submit('Ann');
      const banner = lab.page.getByText('was sent to your downloads');
      await banner.waitFor();
      await promisify(execFile)(
        setting('WSFCSIM'),
        ['powershell', '--', '-NoProfile', '-Command', 'Start-SimulatedLab pause-or-drain'],
        { env: { ...process.env, WSFCSIM_SERVER: variables.WSFCSIM_SERVER } },
      );
      await banner.waitFor({ state: 'detached' });

      await lab.page.goto('about:blank');
      await lab.page.goto(pageUrl(variables, variables.WSFCSIM_TOKEN));
      await lab.button('Yes, continue my work').click();
      await lab.button('Course').click();
      await lab.page.getByText(/^1 of \d+ solved/).waitFor();
      await lab.button('Submit all labs').click();
      const file = await lab.download(() => lab.button('Download all labs (1)').click());
      assert.match(wsfcsim('lab', 'grade', file), /^Ann +first-live-migration +solved /m);
    }),
  ));

void test('a dialog shows its commands and their refusal, and configures the cluster', () =>
  withServer((variables) =>
    visit(pageUrl(variables, variables.WSFCSIM_TOKEN), { viewport: LOW }, async (lab) => {
      await lab.loaded();
      await lab.setSpeed(600);
      const dialog = await openDialog(lab, clusterButton(lab, 'LAB'), 'Configure quorum…');
      await dialog.field('Witness').selectOption('File share witness');
      await dialog.field('File share path').fill('a&b=c + 100% ë');
      await dialog.shows('Set-ClusterQuorum -FileShareWitness "a&b=c + 100% ë"');
      await dialog.press('OK');
      await dialog.element
        .getByRole('alert')
        .getByText(/expected a share/)
        .waitFor();
      await dialog.examine('server-refusal');
      await dialog.field('File share path').fill('\\\\fs2\\Quorum$');
      await dialog.closeWith('OK');
      await lab.panel('Properties').getByText('\\\\fs2\\Quorum$').waitFor();
    }),
  ));

void test('a projector only watches, and a page says when it has no server', () =>
  withServer(async (variables, stop) => {
    await visit(pageUrl(variables, 'wrong'), {}, async (lab) => {
      await lab.page.getByRole('alert').getByText(/token/).waitFor();
    });
    await visit(pageUrl(variables, variables.WSFCSIM_VIEW_TOKEN), {}, async (lab) => {
      await lab.page.getByText('This page only watches').waitFor();
      for (const name of ['Undo', 'Run', 'Step', 'Actions', 'Choose a lab'])
        assert.ok(await lab.button(name).isDisabled(), name);
      assert.ok(await lab.page.getByLabel('Command', { exact: true }).isDisabled());
      await lab.node('NODE1').locator('.node-head').click({ button: 'right' });
      await lab.panel('Properties').getByRole('heading', { name: 'NODE1' }).waitFor();
      assert.equal(await lab.page.getByRole('menu').count(), 0);
      stop();
      await lab.page
        .getByRole('alert')
        .nth(1)
        .getByText(/server/)
        .waitFor();
    });
  }));
