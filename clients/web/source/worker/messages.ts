// The messages between the page and its worker.
import type { Answer, Attempt, Clock, Source } from '../connection.ts';
import type { Query } from '../snapshot.ts';

export type Call =
  /** `module` is the base64 of engine.wasm. Frames get generations above `generation`. */
  | { name: 'start'; module: string; generation: number }
  | { name: 'load'; source: Source; work?: string; clock?: Clock; earlier?: Attempt }
  | { name: 'frame'; query: Query }
  | { name: 'run'; line: string; how: 'run' | 'runNext' | 'type' }
  | { name: 'isIncomplete'; text: string }
  | { name: 'complete'; line: string }
  | { name: 'setClock'; clock: Clock }
  | { name: 'submission'; trainee: string }
  | { name: 'submissionOf'; attempt: Attempt; trainee: string }
  | { name: 'scenario' }
  | { name: 'catchUp' }
  | { name: 'interrupt' | 'skipWait' | 'step' };

export interface Request {
  id: number;
  call: Call;
}

/** The ticket is the id of the request that started the command. */
export type TicketAnswer = (Answer | { result: 'running'; output: string }) & { ticket: number };

/** Every request gets one report with its id. Commands that end later cause reports without one. */
export interface Report {
  id?: number;
  value?: unknown;
  /** The request failed, and the simulator goes on. */
  refusal?: string;
  /** The simulator cannot go on. The text completes the sentence "The simulator ...". */
  crash?: string;
  answers?: TicketAnswer[];
  /** Present if it has changed. */
  work?: string;
}
