// The worker's side: it answers requests, and lets time pass between them.
import type { Frame, Source } from '../connection.ts';
import type { Query } from '../snapshot.ts';
import { decodeBase64 } from './embedded.ts';
import { Engine } from './engine.ts';
import { Crash, Refusal } from './module.ts';
import type { Call, Report, Request } from './messages.ts';

const TICK_MILLISECONDS = 20;

export class Simulator {
  private module?: WebAssembly.Module;
  private engine?: Engine;
  private speed?: number;
  private reportedWork?: string;
  private timer?: ReturnType<typeof setTimeout>;
  private tickedAt = 0;
  /** Each engine counts generations from 1, but the page must never see a number again. */
  private generationBase = 0;
  private lastGeneration = 0;
  private readonly send: (report: Report) => void;

  constructor(send: (report: Report) => void) {
    this.send = send;
  }

  receive({ id, call }: Request): void {
    this.report(id, () => this.carryOut(id, call));
  }

  private carryOut(id: number, call: Call): unknown {
    const { engine } = this;
    if (call.name === 'start') this.start(call.module, call.generation);
    else if (call.name === 'load') return this.load(call);
    else if (call.name === 'submissionOf')
      return this.newEngine(call.attempt.source).submissionOf(call.attempt, call.trainee);
    else if (engine === undefined) throw new Refusal('No lab or scenario is open.');
    else if (call.name === 'frame') return this.frame(engine, call.query);
    else if (call.name === 'complete') return engine.complete(call.line);
    else if (call.name === 'scenario') return engine.text('scenario');
    else if (call.name === 'submission') return engine.submission(call.trainee);
    else if (call.name === 'isIncomplete') return engine.isIncomplete(call.text);
    else if (call.name === 'run') engine.run(id, call.line, call.how);
    else if (call.name === 'setClock') {
      engine.setClock(call.clock);
      this.speed = call.clock.speed;
    } else if (call.name !== 'catchUp') engine.act(call.name);
    return undefined;
  }

  private start(base64: string, generation: number): void {
    this.module = new WebAssembly.Module(decodeBase64(base64));
    this.lastGeneration = generation;
  }

  private newEngine(source?: Source, work?: string): Engine {
    if (this.module === undefined) throw new Crash('was not started');
    return new Engine(this.module, source, work);
  }

  /** A new instance gives the memory of the last cluster back, and a refusal leaves that one alone. */
  private load({ source, work, clock, earlier }: Call & { name: 'load' }): string {
    const engine = this.newEngine(source, work);
    if (earlier !== undefined) engine.countHelpOf(earlier);
    const speed = clock?.speed ?? this.speed;
    if (speed !== undefined) engine.setClock({ mode: clock?.mode ?? 'auto', speed });
    if (work !== undefined) this.speed = speed; // the first speed of one sandbox is no choice of the user
    this.engine?.act('interrupt');
    this.send({ answers: this.engine?.answers() });
    this.engine = engine;
    this.reportedWork = undefined;
    this.generationBase = this.lastGeneration;
    return engine.message;
  }

  private frame(engine: Engine, { cursor, ...query }: Query): Frame {
    const own = cursor && { ...cursor, generation: cursor.generation - this.generationBase };
    const frame = engine.frame({ ...query, cursor: own });
    this.lastGeneration = frame.cursor.generation += this.generationBase;
    return frame;
  }

  private tick(): void {
    this.report(undefined, () => {
      const before = this.tickedAt;
      this.tickedAt = performance.now();
      this.engine?.tick(this.tickedAt - before);
    });
  }

  private schedule(afterTick: boolean): void {
    const pace = this.engine?.pace() ?? 'stands';
    if (pace === 'stands') {
      clearTimeout(this.timer);
      this.timer = undefined;
    } else if (afterTick || this.timer === undefined) {
      if (!afterTick) this.tickedAt = performance.now();
      this.timer = setTimeout(this.tick.bind(this), pace === 'hurries' ? 0 : TICK_MILLISECONDS);
    }
  }

  private attempt(action: () => unknown): Report {
    try {
      return { value: action() };
    } catch (error) {
      if (error instanceof Refusal) return { refusal: error.message };
      throw error;
    }
  }

  private report(id: number | undefined, action: () => unknown): void {
    try {
      const report = { id, ...this.attempt(action), answers: this.engine?.answers() };
      this.schedule(id === undefined);
      if (id === undefined && report.answers?.length === 0) return;
      const work = this.engine?.text('work');
      this.send(work === this.reportedWork ? report : { ...report, work });
      this.reportedWork = work;
    } catch (error) {
      clearTimeout(this.timer);
      this.engine = undefined;
      this.send({ crash: error instanceof Crash ? error.message : `failed (${String(error)})` });
    }
  }
}
