// PowerShell in the page's console.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { assertAccessible, assertTidy } from './appearance.ts';
import { visit, writePage, wsfcsim } from './lab_page.ts';

const course = writePage('labs.html');

void test('a statement after Clear-Host runs', () =>
  visit(course, {}, async (lab) => {
    await lab.open(/Four nodes/);
    assert.equal(await lab.run('Clear-Host ; (Get-ClusterNode).Count'), '4');
  }));

void test('statements of several lines are typed, pasted, recalled, saved and undone', () =>
  visit(course, {}, async (lab) => {
    const { keyboard } = lab.page;
    const input = lab.page.getByLabel('Command', { exact: true });
    await lab.open(/Four nodes/);
    await lab.send("foreach ($n in 'HV01','HV02') {");
    await lab.page.locator('.command-line').getByText('>>').waitFor();
    await lab.send('  (Suspend-ClusterNode $n).State');
    await assertTidy(lab.page);
    await assertAccessible(lab.page);
    assert.equal(await lab.run('}'), 'Paused\nPaused');
    await keyboard.press('ArrowUp');
    assert.equal((await input.inputValue()).split('\n').length, 3);

    const saved = await lab.download(() => lab.button('Save as scenario').click());
    assert.equal(readFileSync(saved, 'utf8').match(/^Suspend-ClusterNode.* HV0/gm)?.length, 2);
    assert.match(wsfcsim('run', saved), /0 differences/);
    await lab.run('undo');
    const pasted = "if (Get-ClusterNode |\r\n  ? State -eq Paused) { 'paused' }\r\nelse { 'all up' }\r\n";
    assert.equal(await lab.run(pasted), 'all up');

    await lab.send('if ($true) {');
    await lab.page.locator('.command-line').getByText('>>').waitFor();
    await keyboard.press('Control+c');
    assert.match(await lab.run('1 +\n  $unset'), /unset/);
    assert.equal(await lab.page.locator('.typed u').innerText(), '$unset');

    await lab.run('$g = Get-ClusterGroup APP01');
    for (const [typed, completed] of [
      ['Get-VM | ft Upt', 'Get-VM | ft Uptime'],
      ['$g.Pri', '$g.Priority'],
    ] as const) {
      await input.fill(typed);
      await keyboard.press('Tab');
      await lab.page.waitForFunction((text) => document.querySelector('textarea')?.value === text, completed);
    }
  }));

void test('an endless loop shows its output, leaves the page usable, and can be stopped', () =>
  visit(course, {}, async (lab) => {
    await lab.open(/Four nodes/);
    for (const stop of [() => lab.page.keyboard.press('Control+c'), () => lab.button('Stop').click()]) {
      await lab.send('$i = 0; while ($true) { $i++; "turn $i" }');
      await lab.page
        .locator('.entry-waiting pre')
        .getByText(/turn \d+/)
        .waitFor();
      await lab.node('HV02').getByRole('button').click();
      await lab.panel('Properties').getByRole('heading', { name: 'HV02' }).waitFor();
      await lab.page.keyboard.press('Alt+c');
      await stop();
      await lab.page.locator('.entry-waiting').waitFor({ state: 'detached' });
      assert.equal(await lab.run('$i -gt 0'), 'True');
    }
  }));
