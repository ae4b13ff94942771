// One instance of engine.wasm with one cluster. Its functions are in sim/browser/wasm/exports.c.
import type { Attempt, Clock, Completion, Frame, Source } from '../connection.ts';
import type { Query } from '../snapshot.ts';
import type { TicketAnswer } from './messages.ts';
import { Refusal, WasmModule } from './module.ts';

const MODES = ['auto', 'running', 'paused'];
const PACES = ['stands', 'follows', 'hurries'] as const;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** The engine counts UTF-8 bytes, JavaScript UTF-16 units. The blank protects a byte order mark. */
export function indexOfByte(text: string, byte: number): number {
  return decoder.decode(encoder.encode(` ${text}`).subarray(0, byte + 1)).length - 1;
}

export class Engine extends WasmModule {
  /** For the trainee, if another version saved the work. Otherwise it is empty. */
  readonly message: string = '';

  constructor(module: WebAssembly.Module, source?: Source, work?: string) {
    super(module, { page: { milliseconds: () => performance.now(), read: () => 0, guard: () => 0 } });
    if (source !== undefined)
      this.message = this.ask('load', Number(source.kind === 'lab'), source.name, source.text, work);
  }

  frame({ cursor, inspect, form }: Query): Frame {
    const position = [cursor?.generation, cursor?.events, cursor?.marks];
    return JSON.parse(this.ask('frame', ...position, inspect?.kind, inspect?.name, form)) as Frame;
  }

  run(ticket: number, line: string, how: 'run' | 'runNext' | 'type' = 'run'): void {
    this.call(how, ticket, line);
  }

  isIncomplete(text: string): boolean {
    return this.ask('isIncomplete', text) === 'true';
  }

  /** The answers since the last call. Their columns count bytes. */
  answers(): TicketAnswer[] {
    return JSON.parse(this.ask('answers')) as TicketAnswer[];
  }

  act(action: 'interrupt' | 'skipWait' | 'step'): void {
    this.call(action);
  }

  complete(line: string): Completion {
    const found = JSON.parse(this.ask('complete', line)) as Completion;
    return { ...found, from: indexOfByte(line, found.from) };
  }

  setClock({ mode, speed }: Clock): void {
    if (!MODES.includes(mode) || !(speed > 0))
      throw new Refusal('The clock needs a mode and a speed above 0.');
    this.call('setClock', MODES.indexOf(mode), speed);
  }

  pace(): (typeof PACES)[number] {
    return PACES[this.invoke('pace')] ?? 'stands';
  }

  tick(milliseconds: number): void {
    this.call('tick', milliseconds);
  }

  text(kind: 'scenario' | 'work' | 'digest'): string {
    return this.ask(kind);
  }

  submission(trainee: string): string {
    return this.ask('submission', trainee);
  }

  countHelpOf({ work, solved }: Attempt): void {
    this.call('countEarlierHelp', work, Number(solved));
  }

  /** For an engine that was made for this call, with the attempt's source and without work. */
  submissionOf({ lab, source, work, solved }: Attempt, trainee: string): string {
    return source === undefined
      ? this.ask('submissionWithoutLab', lab, work, Number(solved), trainee)
      : this.ask('submissionOf', work, Number(solved), trainee);
  }
}
