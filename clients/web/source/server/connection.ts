// The Connection to `wsfcsim serve --http`, whose cluster other clients share.
import type { Answer, Attempt, Clock, Completion, Connection, Frame, Source } from '../connection.ts';
import type { Query } from '../snapshot.ts';
import { demand, request } from './api.ts';

/** RPC_S_SERVER_UNAVAILABLE: a client replaced the cluster during the wait. */
const WAIT_ENDED = 1722;

/** After this time without a frame, the server counts as lost. */
const FRAME_TIMEOUT_MS = 10_000;

/** These answer at once, and leave a waiting command alone. */
const ONLY_PRINTS = /^\s*(hint|grade|solution|task|help(\s.*)?)\s*$/;

interface CommandReply {
  refused: boolean;
  output: string;
  files: { name: string; text: string }[];
}

interface State extends Frame {
  instance: number;
}

function clockName({ mode, speed }: Clock): string {
  const times = `${String(Math.max(1, Math.round(speed)))}x`;
  return mode === 'paused' ? 'paused' : mode === 'auto' ? `watch:${times}` : times;
}

class ServerConnection implements Connection {
  private command?: AbortController;
  /** A paused server has no speed, but the page shows the one at which it will go on. */
  private speed?: number;
  /** A restarted server counts generations from the beginning, so the page gets its own numbers. */
  private seen = { instance: -1, serverGeneration: 0, generation: 0 };

  async load(source: Source): Promise<string> {
    await this.interrupt();
    if (source.kind === 'lab') await demand('PUT', 'lab', { name: source.name, text: source.text });
    else await demand('PUT', 'scenario', { text: source.text });
    return '';
  }

  async frame(query: Query): Promise<Frame> {
    const continues = query.cursor?.generation === this.seen.generation;
    const parameters = new URLSearchParams(
      query.inspect && { kind: query.inspect.kind, name: query.inspect.name },
    );
    if (query.form !== undefined) parameters.set('form', query.form);
    if (query.cursor && continues) {
      parameters.set('generation', String(this.seen.serverGeneration));
      parameters.set('events', String(query.cursor.events));
      parameters.set('marks', String(query.cursor.marks));
    }
    const timeout = AbortSignal.timeout(FRAME_TIMEOUT_MS);
    const state = await demand<State>('GET', `state?${parameters.toString()}`, undefined, timeout);
    const restarted = state.instance !== this.seen.instance;
    if (restarted || state.cursor.generation !== this.seen.serverGeneration)
      this.seen = {
        instance: state.instance,
        serverGeneration: state.cursor.generation,
        generation: this.seen.generation + 1,
      };
    if (restarted && continues) return this.frame(query);
    if (state.clock.mode !== 'paused') this.speed = state.clock.speed;
    return {
      ...state,
      clock: { ...state.clock, speed: this.speed ?? state.clock.speed },
      cursor: { ...state.cursor, generation: this.seen.generation },
    };
  }

  async run(line: string): Promise<Answer> {
    const controller = new AbortController();
    const { signal } = controller;
    if (!ONLY_PRINTS.test(line)) {
      this.command?.abort();
      this.command = controller;
    }
    try {
      const reply = await request<CommandReply>('POST', 'command', { line, files: true, jump: true }, signal);
      if (reply.ok)
        return { result: reply.refused ? 'refused' : 'done', output: reply.output, files: reply.files };
      if (reply.status === WAIT_ENDED) return { result: 'interrupted', output: '' };
      return {
        result: 'invalid',
        output: '',
        error: reply.error,
        ...(reply.column ? { column: reply.column } : {}),
      };
    } catch (error) {
      if (signal.aborted) return { result: 'interrupted', output: '' };
      throw error;
    }
  }

  /** The server ends a wait whose connection closes. */
  interrupt(): Promise<void> {
    this.command?.abort();
    return Promise.resolve();
  }

  async setClock(clock: Clock): Promise<void> {
    await demand('POST', 'clock', { clock: clockName(clock) });
    this.speed = clock.speed;
  }

  async step(): Promise<void> {
    await demand('POST', 'step', {});
  }

  async complete(line: string): Promise<Completion> {
    const { from, candidates } = await demand<Completion>('POST', 'completion', { line });
    const before = new TextEncoder().encode(line).subarray(0, from); // the server counts bytes
    return { from: new TextDecoder().decode(before).length, candidates };
  }

  async scenario(): Promise<string> {
    return (await demand<{ text: string }>('GET', 'scenario')).text;
  }

  async submission(trainee: string): Promise<string> {
    return (await demand<{ text: string }>('POST', 'submission', { trainee })).text;
  }

  submissionOf({ work }: Attempt, trainee: string): Promise<string> {
    return Promise.resolve(work.replace(/^trainee: .*/m, () => `trainee: ${trainee}`));
  }
}

/** Does not ask the server yet: `frame` says so if it is away or the token is wrong. */
export function connectToServer(): Connection {
  return new ServerConnection();
}
