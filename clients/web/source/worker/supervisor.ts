// The page's side: a Connection that replaces its worker, and replays the work, if the worker fails.
import type { Answer, Attempt, Clock, Completion, Connection, Frame, Source } from '../connection.ts';
import type { Query } from '../snapshot.ts';
import { indexOfByte } from './engine.ts';
import type { Call, Report, Request } from './messages.ts';

export interface Thread {
  post(request: Request): void;
  stop(): void;
}

/** Starts a worker. A worker that cannot run is reported as a crash. */
export type StartThread = (receive: (report: Report) => void) => Thread;

/** How long the worker may be silent while a request is open. */
export interface Patience {
  /** Silence is counted in beats and not by the clock, which goes on while a computer sleeps. */
  beatMilliseconds: number;
  beats: number;
  beatsAfterInterrupt: number;
}

const PATIENCE: Patience = { beatMilliseconds: 250, beats: 480, beatsAfterInterrupt: 8 };

interface Waiter<Value> {
  resolve: (value: Value) => void;
  reject: (error: Error) => void;
}

interface Command extends Waiter<Answer> {
  line: string;
  onOutput?: (output: string) => void;
}

export class Supervisor implements Connection {
  private thread?: Thread;
  private lastId = 0;
  private readonly requests = new Map<number, Waiter<unknown> & { call: Call }>();
  private readonly commands = new Map<number, Command>();
  private watchdog?: ReturnType<typeof setInterval>;
  private silentBeats = 0;
  /** Answers the open request for a frame with the last one. */
  private repeatFrame?: () => void;

  private source?: Source;
  private savedWork?: string;
  private lastFrame?: Frame;
  private generation = 0;
  /** The worker is new, and has not yet replayed the work. */
  private recovering = false;
  /** The sentence with which the next frame fails. */
  private notice?: string;

  private readonly startThread: StartThread;
  private readonly module: string;
  private readonly patience: Patience;

  constructor(startThread: StartThread, module: string, patience = PATIENCE) {
    this.startThread = startThread;
    this.module = module;
    this.patience = patience;
  }

  async start(): Promise<void> {
    const thread = this.startThread((report) => {
      if (this.thread === thread) this.receive(report);
    });
    this.thread = thread;
    await this.request({ name: 'start', module: this.module, generation: this.generation });
  }

  /** Ends the worker. `load` starts another one. */
  close(): void {
    this.abandon('The simulator was closed.');
  }

  // --- requests ---

  private request(call: Call, id = ++this.lastId): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (this.thread === undefined) throw new Error(this.notice);
      this.requests.set(id, { call, resolve, reject });
      this.watchdog ??= setInterval(this.beat.bind(this), this.patience.beatMilliseconds);
      this.thread.post({ id, call });
    });
  }

  private receive({ id, value, refusal, crash, answers, work }: Report): void {
    if (crash !== undefined) {
      this.replace(crash);
      return;
    }
    const request = this.requests.get(id ?? 0);
    this.requests.delete(id ?? 0);
    this.resetWatchdog();
    if (request?.call.name === 'load' && refusal === undefined) {
      this.source = request.call.source;
      this.recovering = false;
    }
    this.savedWork = work ?? this.savedWork;
    for (const { ticket, ...answer } of answers ?? []) {
      const command = this.commands.get(ticket);
      if (answer.result === 'running') {
        command?.onOutput?.(answer.output);
        continue;
      }
      this.commands.delete(ticket);
      if (command !== undefined && answer.column !== undefined)
        answer.column = indexOfByte(command.line, answer.column - 1) + 1;
      command?.resolve(answer);
    }
    if (refusal === undefined) request?.resolve(value);
    else request?.reject(new Error(refusal));
  }

  // --- a worker that fails ---

  private resetWatchdog(): void {
    this.silentBeats = 0;
    if (this.requests.size > 0) return;
    clearInterval(this.watchdog);
    this.watchdog = undefined;
  }

  private isOpen(name: Call['name']): boolean {
    return [...this.requests.values()].some(({ call }) => call.name === name);
  }

  private beat(): void {
    this.silentBeats++;
    if (this.isOpen('run')) this.repeatFrame?.();
    const interrupted = this.isOpen('interrupt') && !this.isOpen('load');
    if (interrupted && this.silentBeats >= this.patience.beatsAfterInterrupt) this.stopCommand();
    else if (this.silentBeats >= this.patience.beats) this.replace('did not answer');
  }

  /** Only ending the worker stops a command that computes without waiting. */
  private stopCommand(): void {
    const output = 'The command was stopped, and the cluster is as it was last shown. The clock is paused.\n';
    for (const command of this.commands.values()) command.resolve({ result: 'interrupted', output });
    for (const { call, resolve } of this.requests.values()) if (call.name === 'interrupt') resolve(undefined);
    this.repeatFrame?.();
    this.replace('was stopped');
    this.notice = undefined;
  }

  private abandon(sentence: string): void {
    this.thread?.stop();
    this.thread = undefined;
    this.notice = sentence;
    for (const waiter of [...this.requests.values(), ...this.commands.values()])
      waiter.reject(new Error(sentence));
    this.requests.clear();
    this.commands.clear();
    this.resetWatchdog();
  }

  private replace(cause: string): void {
    const { source, savedWork: work } = this;
    if (source === undefined || this.recovering) {
      this.recovering = false;
      this.abandon(`The simulator ${cause}. Open a lab or a scenario to start it again.`);
      return;
    }
    const told = this.requests.size + this.commands.size > 0;
    this.abandon(`The simulator ${cause}. It was restarted with your work so far, and its clock is paused.`);
    if (told) this.notice = undefined;
    this.recovering = true;
    // A running clock could lead to the same failure again and again.
    const clock: Clock = { mode: 'paused', speed: this.lastFrame?.clock.speed ?? 1 };
    const steps = [this.start(), this.request({ name: 'load', source, work, clock })];
    Promise.all(steps).catch((error: unknown) => {
      if (this.recovering) this.replace(`could not repeat your work (${(error as Error).message})`);
    });
  }

  // --- the Connection ---

  async load(source: Source, work?: string, clock?: Clock, earlier?: Attempt): Promise<string> {
    if (this.thread === undefined) await this.start();
    const message = (await this.request({ name: 'load', source, work, clock, earlier })) as string;
    this.notice = undefined;
    return message;
  }

  /** While a command computes in one piece, the last frame is repeated. */
  frame(query: Query): Promise<Frame> {
    return new Promise((resolve, reject) => {
      const { notice, lastFrame } = this;
      const { cursor } = query;
      if (this.thread !== undefined) this.notice = undefined;
      if (notice !== undefined) throw new Error(notice);
      this.repeatFrame = () => {
        if (lastFrame && cursor) resolve({ ...lastFrame, cursor, events: [], marks: [], ticking: true });
      };
      if (lastFrame && cursor && this.silentBeats > 0 && this.isOpen('run')) {
        this.repeatFrame();
        return;
      }
      this.request({ name: 'frame', query }).then((value) => {
        this.lastFrame = value as Frame;
        this.generation = this.lastFrame.cursor.generation;
        resolve(this.lastFrame);
      }, reject);
    });
  }

  run(line: string, isNext = false): Promise<Answer> {
    return this.command({ name: 'run', line, how: isNext ? 'runNext' : 'run' });
  }

  type(text: string, onOutput: (output: string) => void): Promise<Answer> {
    return this.command({ name: 'run', line: text, how: 'type' }, onOutput);
  }

  async isIncomplete(text: string): Promise<boolean> {
    return (await this.request({ name: 'isIncomplete', text })) as boolean;
  }

  private command(call: Call & { name: 'run' }, onOutput?: Command['onOutput']): Promise<Answer> {
    return new Promise((resolve, reject) => {
      const id = ++this.lastId;
      this.commands.set(id, { line: call.line, onOutput, resolve, reject });
      this.request(call, id).catch((error: unknown) => {
        this.commands.delete(id);
        reject(error instanceof Error ? error : new Error(String(error)));
      });
    });
  }

  async interrupt(): Promise<void> {
    await this.request({ name: 'interrupt' });
  }

  async skipWait(): Promise<void> {
    await this.request({ name: 'skipWait' });
  }

  async setClock({ mode, speed }: Clock): Promise<void> {
    await this.request({ name: 'setClock', clock: { mode, speed } });
  }

  async step(): Promise<void> {
    await this.request({ name: 'step' });
  }

  async complete(line: string): Promise<Completion> {
    return (await this.request({ name: 'complete', line })) as Completion;
  }

  async scenario(): Promise<string> {
    return (await this.request({ name: 'scenario' })) as string;
  }

  async submission(trainee: string): Promise<string> {
    return (await this.request({ name: 'submission', trainee })) as string;
  }

  async submissionOf(attempt: Attempt, trainee: string): Promise<string> {
    if (this.thread === undefined) await this.start();
    return (await this.request({ name: 'submissionOf', attempt, trainee })) as string;
  }

  async catchUp(): Promise<void> {
    await this.request({ name: 'catchUp' });
  }

  work(): string {
    return this.savedWork ?? '';
  }
}
