// An examination's grade is its own, and nobody at a shared computer sees or gets another's work.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { chromium } from 'playwright-core';
import { assertAccessible, assertTidy } from './appearance.ts';
import { folder, gradesOf, LabPage, LAPTOP, servePages, setting, visitAt, writePage } from './lab_page.ts';
import { takePicture } from './open_dialog.ts';
import { solve, writeLabs } from './own_labs.ts';

const labs = writeLabs('labs', { lab1: 'A', lab2: 'B' });
writePage('course.html', labs);
writePage('final.html', '--exam', labs);

function isAsked(lab: LabPage): Promise<void> {
  return lab.page.getByText('Is this your work?').waitFor();
}

void test('work in the course does not pass an examination', () =>
  visitAt('course.html#lab=lab1', async (lab, home) => {
    await solve(lab, 'A');
    const files = [await lab.submitAll('Bob Lee')];
    await lab.page.goto(`${home}final.html#lab=lab1`);
    await lab.page.keyboard.press('Escape');
    await lab.page.getByText('Who takes this examination?').waitFor();
    await assertAccessible(lab.page);
    await lab.sitExam('bob  LEE');
    await lab.run('Suspend-ClusterNode C');
    // He leaves without submitting, and the next examinee saves his work.
    await lab.page.goto('about:blank');
    await lab.page.goto(`${home}final.html`);
    await lab.button('No, I am a new trainee').click();
    files.push(await lab.download(() => lab.button('Save the work').click()));
    assert.equal(await lab.page.locator('dialog textarea').count(), 0);
    await lab.confirmArrival();
    await lab.page.getByText('Who takes this examination?').waitFor();

    const [heading, row] = gradesOf(...files, '--labs', labs, '--by-trainee').split('\n');
    assert.match(heading ?? '', /^Trainee,LabsSolved,"LabsSolved in final.html","lab1","final.html: lab1",/);
    assert.match(row ?? '', /^"Bob Lee",1,0,"solved","not solved, 0 of 1",/);

    await lab.arrive(`${home}course.html`);
    await lab.button('Course').click();
    await lab.button('Grade a class').click();
    const choosing = lab.page.waitForEvent('filechooser');
    await lab.button('Choose files').click();
    await (await choosing).setFiles(files);
    await lab.page.getByRole('heading', { name: 'Examination: final.html' }).waitFor();
    await lab.page.getByText('from the examination final.html').waitFor();
    assert.equal(await lab.page.getByLabel('Trainee', { exact: true }).locator('option').count(), 1);
    await takePicture(lab, 'course-and-examination');
    await lab.page.setViewportSize({ width: 390, height: 844 });
    for (const button of await lab.page.getByRole('dialog').getByRole('button').all()) {
      const { x = 0, width = 0 } = (await button.boundingBox()) ?? {};
      assert.ok(x + width <= 390, await button.innerText());
    }
  }));

void test('the next examinee can read nothing of the last one', () =>
  visitAt('final.html#lab=lab1', async (lab) => {
    await lab.sitExam('Ann');
    await lab.run('Suspend-ClusterNode A');
    await lab.button('Submit').click();
    await lab.download(() => lab.button(/^Download all labs/).click());
    await isAsked(lab);
    await lab.page.getByText('If the file has not arrived').click();
    await takePicture(lab, 'examination-handed-in');
    await assertTidy(lab.page);
    assert.doesNotMatch(await lab.page.locator('body').innerText(), /Suspend-ClusterNode|Paused/);
    assert.equal(await lab.page.locator('dialog textarea').count(), 0);
    await lab.button('Yes, continue my work').click();
    await lab.button('It has not arrived').click();
    assert.match(await lab.page.getByLabel('copy this text').inputValue(), /Suspend-ClusterNode A/);
  }));

void test('help without a command is work of the one who had it', () =>
  visitAt('course.html#lab=lab2', async (lab, home) => {
    await lab.run('solution');
    await lab.page.goto('about:blank');
    await lab.page.goto(`${home}course.html#lab=lab2`);
    await lab.button('No, I am a new trainee').click();
    const ann = await lab.saveWorkOf('Ann');
    await lab.confirmArrival();
    await solve(lab, 'B'); // the trainer's link still leads to this lab
    const grades = gradesOf(ann, await lab.submit('Bob'), '--labs', labs);
    assert.match(grades, /^Ann +lab2 +no work +0 of 1 +0 +shown\nBob +lab2 +solved +1 of 1 +0 +no$/m);
  }));

void test('a link to another lab after a submission leads to the question', () =>
  visitAt('course.html#lab=lab1', async (lab, home) => {
    await solve(lab, 'A');
    await lab.submit('Ann');
    await lab.page.goto(`${home}course.html#lab=lab2`);
    await isAsked(lab);
    await lab.button('Yes, continue my work').click();
    await lab.page.getByText('Lab 2 of').waitFor();
  }));

void test('every tab asks after all labs were submitted', () =>
  visitAt('course.html#lab=lab1', async (first, home) => {
    await solve(first, 'A');
    const second = await first.newTab(`${home}course.html#lab=lab2`);
    await second.button('Course').click();
    await second.button('Submit all labs').click();
    await second.giveName('Ann');
    await second.download(() => second.page.keyboard.press('Enter'));
    await isAsked(second);
    await second.page.close();
    await isAsked(first);
  }));

void test('New trainee lets pasted lines finish', () =>
  visitAt('course.html#lab=lab1', async (lab) => {
    await lab.button('Pause').click();
    await lab.send('Add-ClusterGroup Early\nRestart-Computer C -Force -Wait\nSuspend-ClusterNode A');
    await lab.page.locator('.entry-waiting').waitFor();
    await lab.button('Course').click();
    await lab.button('New trainee').click();
    await lab.button('Let them finish').click();
    assert.match(readFileSync(await lab.saveWorkOf('Ann'), 'utf8'), /Suspend-ClusterNode A/);
  }));

void test('a lab goes on after Chromium was closed and started again', async () => {
  const home = await servePages();
  async function withBrowser(use: (lab: LabPage) => Promise<void>): Promise<void> {
    const options = { executablePath: setting('CHROMIUM'), viewport: LAPTOP };
    const context = await chromium.launchPersistentContext(join(folder, 'profile'), options);
    try {
      context.setDefaultTimeout(60_000);
      const lab = new LabPage(await context.newPage());
      await lab.arrive(`${home}course.html#lab=lab1`);
      await use(lab);
    } finally {
      await context.close();
    }
  }
  await withBrowser(async (lab) => {
    await lab.run('Suspend-ClusterNode C');
  });
  await withBrowser(async (lab) => {
    await solve(lab, 'A');
    assert.match(readFileSync(await lab.submit('Ann'), 'utf8'), /ClusterNode C\n.*ClusterNode A\n/);
  });
});
