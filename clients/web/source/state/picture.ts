// The latest frame of the simulator, with the events and marks that all frames so far brought.
import { batch, computed, signal } from '@preact/signals';
import type { Connection, Frame } from '../connection.ts';
import { errorText } from '../format.ts';
import type { ClusterEvent, Mark, ObjectName } from '../snapshot.ts';

const EVENTS_KEPT = 5000;
const MARKS_KEPT_PER_OBJECT = 400;

/** Milliseconds between frames. */
const WHILE_TICKING = 40;
const WHILE_STANDING = { browser: 1000, server: 200 };

export interface Track {
  kind: Mark['kind'];
  name: string;
  marks: Mark[];
}

export const frame = signal<Frame | undefined>(undefined);
export const events = signal<ClusterEvent[]>([]);
/** The map is changed in place. The wrapper is new after each change. */
export const tracks = signal({ byKey: new Map<string, Track>() });
export const selection = signal<ObjectName | undefined>(undefined);
/** What the open dialog asks of the selected object. */
export const formRequest = signal<string | undefined>(undefined);
/** A failure that is not the answer to a command. It is shown until the user closes it. */
export const problem = signal<string | undefined>(undefined);
/** Why a server sends no frames. */
export const outage = signal<string | undefined>(undefined);

/** Whether the page may only watch a server. */
export const onlyWatches = computed(() => frame.value?.readOnly === true);

/** The selected object, or else the cluster. */
export const inspected = computed<ObjectName>(
  () => selection.value ?? { kind: 'cluster', name: frame.value?.cluster?.name ?? '' },
);

export function keyOf(object: { kind: string; name: string }): string {
  return `${object.kind}:${object.name}`;
}

/** A VM that gets or loses its role ends as one kind of object and begins as the other. It keeps its row. */
function joinWithTwin(byKey: Map<string, Track>, track: Track): void {
  if (track.kind !== 'vm' && track.kind !== 'role') return;
  const twin = byKey.get(keyOf({ kind: track.kind === 'vm' ? 'role' : 'vm', name: track.name }));
  if (twin === undefined) return;
  const [ended, begun] = track.marks.at(-1)?.state === 'removed' ? [track, twin] : [twin, track];
  const [end, beginning] = [ended.marks.at(-1), begun.marks[0]];
  if (end?.state !== 'removed' || beginning === undefined || beginning.time < end.time) return;
  begun.marks.unshift(...ended.marks.filter((mark) => mark.time < beginning.time));
  byKey.delete(keyOf(ended));
}

function addMarks(byKey: Map<string, Track>, marks: Mark[]): void {
  for (const mark of marks) {
    const track = byKey.get(keyOf(mark)) ?? { kind: mark.kind, name: mark.name, marks: [] };
    byKey.set(keyOf(mark), track);
    if (track.marks.at(-1)?.time === mark.time) track.marks.pop(); // it lasted no time
    if (track.marks.push(mark) > MARKS_KEPT_PER_OBJECT) track.marks.shift();
    joinWithTwin(byKey, track);
  }
}

function take(next: Frame): void {
  const continues = frame.value?.cursor.generation === next.cursor.generation;
  batch(() => {
    if (!continues || next.events.length > 0)
      events.value = (continues ? events.value : []).concat(next.events).slice(-EVENTS_KEPT);
    if (!continues || next.marks.length > 0) {
      const byKey = continues ? tracks.value.byKey : new Map<string, Track>();
      addMarks(byKey, next.marks);
      tracks.value = { byKey };
    }
    frame.value = next;
    outage.value = undefined;
  });
}

let connection: Connection | undefined;
let isShared = false;
let timer: ReturnType<typeof setTimeout> | undefined;
let latest: Promise<void> = Promise.resolve();
let queued: Promise<void> | undefined;

async function fetchFrame(): Promise<void> {
  queued = undefined;
  if (connection === undefined) return;
  const began = performance.now();
  const asked = selection.value;
  try {
    const next = await connection.frame({
      cursor: frame.value?.cursor,
      inspect: inspected.value,
      form: formRequest.value,
    });
    take(next);
    if (next.inspection === undefined && asked !== undefined && asked === selection.value) select(undefined);
  } catch (error) {
    // A worker that was replaced says so only once.
    (isShared ? outage : problem).value = errorText(error);
  }
  // A large cluster gets fewer frames, so that the page has time for the keyboard and the mouse.
  const rest = Math.min(2 * (performance.now() - began), 1000);
  const ticking = frame.value?.ticking === true && outage.value === undefined;
  const standingDelay = isShared ? WHILE_STANDING.server : WHILE_STANDING.browser;
  clearTimeout(timer);
  timer = setTimeout(() => void refresh(), Math.max(ticking ? WHILE_TICKING : standingDelay, rest));
}

/** Resolves when a frame is there that was asked for after this call. */
export function refresh(): Promise<void> {
  queued ??= latest.then(fetchFrame);
  latest = queued;
  return queued;
}

export function watch(watched: Connection, isServer: boolean): void {
  connection = watched;
  isShared = isServer;
}

export function select(object: ObjectName | undefined): void {
  selection.value = object && { kind: object.kind, name: object.name };
  void refresh();
}
