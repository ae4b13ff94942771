// What the page asks of a simulator, whether that runs in a worker or on a server.
import type { Check, Query, Snapshot } from './snapshot.ts';

/** A lab or a scenario as the page carries it, with its includes resolved. */
export interface Source {
  kind: 'lab' | 'scenario';
  name: string;
  title: string;
  text: string;
  /** Hexadecimal, as in the saved work. Rewording a lab does not change it. */
  digest: string;
  /** Of a built-in sandbox: work in the version with this digest continues in this one. */
  earlierDigest?: string;
  /** A lab of the built-in course, also if it was read from its file. */
  builtIn?: true;
  /** A released version of a lab that is no longer in the course. It is offered for unfinished work only. */
  earlier?: true;
  module?: string;
  difficulty?: string;
  minutes?: number;
  /** In an examination, whose labs have no checks: the sentences of those checks. */
  goals?: Pick<Check, 'text' | 'kind'>[];
}

/** The JSON in the page's element with the id "contents". */
export interface Contents {
  version: string;
  /** True if `wsfcsim serve` sent the page. */
  server: boolean;
  /** If `wsfcsim lab page --exam` wrote it: a name that other examinations do not have, a blank, and a title. */
  exam?: string;
  /** The title that a trainer has given the course. */
  title?: string;
  /** The labs in the order of the course, then the scenarios. The first scenario is the sandbox. */
  sources: Source[];
}

export interface Clock {
  /** With `auto`, time passes only while a command waits or the cluster reacts to one. */
  mode: 'auto' | 'running' | 'paused';
  /** A multiple of the wall clock. */
  speed: number;
  /** Only reported, by a server: waiting takes no time, whatever the speed. */
  jumps?: true;
}

export interface Answer {
  /** `refused`: the cluster did not do it. `invalid`: a statement is wrong, and did nothing. */
  result: 'done' | 'refused' | 'invalid' | 'interrupted';
  output: string;
  /** For `invalid`. The column counts from 1. */
  error?: string;
  column?: number;
  /** Files that the command wrote, such as those of Get-ClusterLog. */
  files?: { name: string; text: string }[];
}

export interface Completion {
  /** The index in the JavaScript string at which the candidates replace the rest of the line. */
  from: number;
  candidates: string[];
}

export interface Frame extends Snapshot {
  clock: Clock;
  /** Whether time is passing now. */
  ticking: boolean;
  /** The page may only watch a server: every method but `frame` rejects. */
  readOnly?: true;
}

/** Saved work in a lab. */
export interface Attempt {
  lab: string;
  /** With the work's version of the lab, a submission also states the result of unsolved work. */
  source?: Source;
  /** In the page of a server, it is the text of a submission. */
  work: string;
  /** Whether it solved the lab when it was saved. */
  solved: boolean;
}

/** A method that fails rejects with an Error whose message is a sentence for the user. */
export interface Connection {
  /**
   * Replaces the cluster. `work` is an earlier result of `work()` for the same source, and `clock` is how
   * time goes on from there. The help in `earlier` counts too. A server takes none of them. Resolves to a message for the trainee if another
   * version saved the work, and else to an empty text.
   */
  load(source: Source, work?: string, clock?: Clock, earlier?: Attempt): Promise<string>;
  /** The state between two instants. The page asks again after each answer. */
  frame(query: Query): Promise<Frame>;
  /**
   * Runs a single command, or `hint`, `grade`, `solution`, `undo` or `help`, and resolves when it has ended.
   * A command that still waits is interrupted first. `advance` and `await` do not follow the clock.
   * With `isNext`, `undo` takes the command back with the one before, except on a server.
   */
  run(line: string, isNext?: boolean): Promise<Answer>;
  /**
   * The same for typed PowerShell. While it runs, `onOutput` gets its output; the answer has the rest.
   * A server has neither this nor `isIncomplete`: its console takes single commands.
   */
  type?(text: string, onOutput: (output: string) => void): Promise<Answer>;
  /** Whether more lines must be typed before the text can run. */
  isIncomplete?(text: string): Promise<boolean>;
  /** Stops waiting, like Ctrl-C. What the command started goes on. */
  interrupt(): Promise<void>;
  /** Lets the waiting command end without following the clock. A server does not have it. */
  skipWait?(): Promise<void>;
  setClock(clock: Clock): Promise<void>;
  /** Pauses, and runs to the next event, or for one second if that is sooner and the cluster is busy. */
  step(): Promise<void>;
  complete(line: string): Promise<Completion>;
  /** The text of a scenario that repeats everything so far. */
  scenario(): Promise<string>;
  /** The text of a file for `wsfcsim lab grade`. */
  submission(trainee: string): Promise<string>;
  /** The same for work that is not loaded. The open cluster stays as it is. */
  submissionOf(attempt: Attempt, trainee: string): Promise<string>;
  /** What `load` needs to get back to the last frame or answer. A server keeps the work itself. */
  work?(): string;
  /** Resolves when `work` has every command that was sent. A frame does not wait for a slow one. */
  catchUp?(): Promise<void>;
}
