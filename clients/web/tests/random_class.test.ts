// Trainees do random things on one computer: they open tabs, courses and an examination, close them at any
// moment, and take turns. The trainer rebuilds a lab. A model beside the page knows what each of them has done.
// WSFCSIM_SAMPLE selects the seeds.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { gradesOf, LabPage, servePages, visit, writePage } from './lab_page.ts';
import { writeLabs } from './own_labs.ts';

const STEPS = 45;
const SEEDS = process.env.WSFCSIM_TEST_LEVEL === 'release' ? 8 : 1;

/** The node to pause in each lab, which also tells its version. */
type Labs = Record<string, string>;

interface Work {
  /** The changes in the current attempt, and in the last one that solved the lab. */
  current: string[];
  solving?: string[];
  hasHint?: true;
}

/** The work of one trainee, by lab and node. */
type Store = Map<string, Work>;

class Classroom {
  private readonly pages: Record<string, Labs> = {
    'week1.html': { lab1: 'A', lab2: 'B' },
    'week2.html': { lab1: 'C' },
    'exam.html': { lab1: 'A' },
  };
  private readonly stores = { course: new Map() as Store, exam: new Map() as Store };
  private readonly versions = ['A', 'B', 'C'].map((node) => writeLabs(node, { lab1: node, lab2: node }));
  private place = { page: 'week1.html', lab: 'lab1' };
  private otherTab?: LabPage;
  private count = 0;
  readonly log: string[] = [];
  private tab: LabPage;
  private readonly home: string;
  private seed: number;

  constructor(tab: LabPage, home: string, seed: number) {
    this.tab = tab;
    this.home = home;
    this.seed = seed;
    for (const page of Object.keys(this.pages)) this.build(page);
  }

  private pick<Item>(items: readonly Item[]): Item {
    this.seed = (this.seed * 48271) % 2147483647;
    return items[(this.seed >> 8) % items.length] ?? assert.fail();
  }

  private build(page: string): void {
    const labs = writeLabs(page.replace('.html', ''), this.pages[page] ?? {});
    writePage(page, labs, ...(page === 'exam.html' ? ['--exam'] : []));
  }

  private get store(): Store {
    return this.place.page === 'exam.html' ? this.stores.exam : this.stores.course;
  }

  private get goal(): string {
    return `Suspend-ClusterNode ${this.pages[this.place.page]?.[this.place.lab] ?? ''}`;
  }

  private get work(): Work {
    const key = `${this.place.lab}: ${this.goal}`;
    // A lab2 with the same checks is this lab under its earlier name, if the page has no lab2.
    const isRenamed = this.pages[this.place.page]?.lab2 === undefined;
    const earlier = isRenamed ? this.store.get(`lab2: ${this.goal}`) : undefined;
    const work = this.store.get(key) ?? { current: earlier?.current ?? [] };
    this.store.set(key, work);
    return work;
  }

  private set current(lines: string[]) {
    this.work.current = lines;
    if (lines.includes(this.goal) && this.store === this.stores.course) this.work.solving = lines;
  }

  /** The changes that the open cluster shows. Each but the goal has made a role. */
  private async shown(): Promise<string[]> {
    const text = await this.tab.run(
      `(Get-ClusterGroup G*).Name | ? { $_ } | % { "Add-ClusterGroup $_" }; Get-ClusterNode | ? State -eq Paused | % { "Suspend-ClusterNode $_" }`,
    );
    return text.split('\n').filter(Boolean).sort();
  }

  private async assertCurrent(): Promise<void> {
    assert.deepEqual(await this.shown(), [...this.work.current].sort());
  }

  private address(): string {
    return `${this.home}${this.place.page}#lab=${this.place.lab}`;
  }

  /** An examination that has no work asks for the name. */
  private async arrive(): Promise<void> {
    await this.tab.arrive(this.address());
    if (await this.tab.button('Go to the examination').isVisible()) await this.tab.sitExam('Examinee');
  }

  private async arriveSomewhere(): Promise<void> {
    const page = this.pick(Object.keys(this.pages));
    this.place = { page, lab: this.pick(Object.keys(this.pages[page] ?? {})) };
    await this.tab.page.goto('about:blank');
    await this.arrive();
    await this.assertCurrent();
  }

  private nextChange(): string {
    const solves = !this.work.current.includes(this.goal) && this.pick([true, false]);
    return solves ? this.goal : `Add-ClusterGroup G${this.count++}`;
  }

  async change(): Promise<void> {
    const line = this.nextChange();
    await this.tab.run(line);
    this.current = [...this.work.current, line];
  }

  async undo(): Promise<void> {
    await this.tab.run('undo');
    this.current = this.work.current.slice(0, -1);
  }

  async restart(): Promise<void> {
    await this.tab.restart();
    this.current = [];
  }

  /** It counts if the lab was not solved before. */
  async hint(): Promise<void> {
    if (this.store === this.stores.exam) return;
    await this.tab.run('hint');
    if (this.work.solving === undefined && !this.work.current.includes(this.goal)) this.work.hasHint = true;
  }

  /** A link to the page's other lab must lead to the question. An examination submits all labs. */
  async submitAndFollowLink(): Promise<void> {
    if (this.place.page !== 'week1.html') return;
    await this.change();
    await this.tab.submit('Trainee');
    this.place.lab = this.place.lab === 'lab1' ? 'lab2' : 'lab1';
    await this.tab.page.goto(this.address());
    await this.tab.button('Yes, continue my work').click();
    await this.tab.page.getByText(`Lab ${this.place.lab.slice(-1)} of`).waitFor();
    await this.tab.loaded();
    await this.assertCurrent();
  }

  /** Each tab of this store must ask, and show nothing of the work. */
  async submitAllAndLeave(): Promise<void> {
    await this.change();
    const stays = this.tab;
    this.tab = new LabPage(await stays.page.context().newPage());
    await this.arrive();
    await this.tab.button('Course').click();
    await this.tab.button('Submit all labs').click();
    await this.tab.giveName('Trainee');
    await this.tab.download(() => this.tab.button(/^Download all labs/).click());
    for (const { page } of [this.tab, stays]) {
      await page.getByText('Is this your work?').waitFor();
      assert.doesNotMatch(await page.locator('body').innerText(), /-Cluster/);
    }
    await stays.page.close();
    await this.tab.arrive();
  }

  /** The last tab stays open, and the one before it is closed. */
  async openTab(): Promise<void> {
    await this.otherTab?.page.close();
    this.otherTab = this.tab;
    this.tab = new LabPage(await this.tab.page.context().newPage());
    await this.arriveSomewhere();
  }

  /** A command that was just sent may or may not have run. */
  async closeInHaste(): Promise<void> {
    const line = this.nextChange();
    const closed = this.tab;
    this.tab = new LabPage(await closed.page.context().newPage());
    await closed.send(line);
    await closed.page.waitForTimeout(this.pick([0, 5, 20, 60]));
    await closed.page.close({ runBeforeUnload: this.pick([true, false]) });
    await this.arrive();
    if ((await this.shown()).includes(line)) this.current = [...this.work.current, line];
    await this.assertCurrent();
  }

  async rebuild(): Promise<void> {
    const labs = this.pages[this.place.page] ?? {};
    labs[this.place.lab] = this.pick(['A', 'B', 'C']);
    this.build(this.place.page);
    await this.tab.page.reload();
    await this.tab.loaded();
    await this.assertCurrent();
  }

  /** The file must have every current work and solving attempt, with this name and the right grade. */
  async newTrainee(): Promise<void> {
    const name = `Trainee${this.count++}`;
    await this.change();
    const isPasting =
      this.pick([true, false]) && this.work.solving === undefined && !this.work.current.includes(this.goal);
    if (isPasting) {
      const line = `Add-ClusterGroup G${this.count++}`;
      await this.tab.button('Pause').click();
      await this.tab.send(`Restart-Computer C -Force -Wait\n${line}`);
      await this.tab.page.locator('.entry-waiting').waitFor();
      this.current = [...this.work.current, line];
    }
    await this.tab.button('Course').click();
    await this.tab.button('New trainee').click();
    if (isPasting) await this.tab.button('Let them finish').click();
    const file = await this.tab.saveWorkOf(name);
    const submissions = readFileSync(file, 'utf8').split('wsfcsim submission').slice(1);
    const saved = submissions.map((text) =>
      text.match(/Add-ClusterGroup G\d+|Suspend-ClusterNode \w/g)?.join(),
    );
    for (const [key, { current, solving = [] }] of this.store)
      for (const lines of [current, solving])
        assert.ok(lines.length === 0 || saved.includes(lines.join()), `${key}: ${lines.join()} is not saved`);
    const hinted = submissions.filter((text) => text.includes('\nhints: 1\n')).length;
    assert.ok(
      hinted >= [...this.store.values()].filter((work) => work.hasHint).length,
      'a hint is not saved',
    );
    for (const text of submissions)
      assert.equal(text.includes('\nexamination: '), this.store === this.stores.exam);
    const grades = gradesOf(file, ...this.versions.flatMap((labs) => ['--labs', labs]));
    assert.equal(
      grades.match(new RegExp(`^${name} +lab\\d +(solved|not solved|no work) `, 'gm'))?.length,
      saved.length,
    );
    const solved = [...this.store].filter(
      ([key, work]) => work.solving ?? work.current.includes(key.slice(6)),
    );
    assert.ok((grades.match(/lab\d +solved /g)?.length ?? 0) >= solved.length, grades);
    await this.tab.confirmArrival();
    this.store.clear();
    await this.arriveSomewhere();
  }

  async run(): Promise<void> {
    const actions = [
      'change',
      'change',
      'change',
      'undo',
      'restart',
      'openTab',
      'closeInHaste',
      'rebuild',
      'hint',
      'submitAndFollowLink',
      'submitAllAndLeave',
    ] as const;
    await this.arriveSomewhere();
    for (let step = 1; step <= STEPS; step++) {
      const action = step % 15 === 0 ? 'newTrainee' : this.pick(actions);
      this.log.push(`${action} in ${this.place.lab} of ${this.place.page}`);
      await this[action]();
    }
    for (const page of ['exam.html', 'week1.html']) {
      this.place = { page, lab: 'lab1' };
      await this.tab.page.goto('about:blank');
      await this.arrive();
      await this.newTrainee();
    }
  }
}

for (let number = 1; number <= SEEDS; number++) {
  const seed = 7919 * (SEEDS * Number(process.env.WSFCSIM_SAMPLE ?? 0) + number);
  void test(`no work is lost or given away, with the seed ${seed}`, async (context) => {
    const home = await servePages();
    await visit(home, {}, async (lab) => {
      const classroom = new Classroom(lab, home, seed);
      await classroom.run().catch((error: unknown) => {
        context.diagnostic(classroom.log.join('\n'));
        throw error;
      });
    });
  });
}
