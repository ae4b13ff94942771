// Where each VM ran and when it did not, with the states of the nodes and of quorum.
import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Frame } from '../connection.ts';
import { clockText, countText, durationText, SECOND } from '../format.ts';
import type { Mark, Microseconds } from '../snapshot.ts';
import { keyOf, selection, type Track, tracks } from '../state/picture.ts';
import { nodeColour } from './node_colour.ts';
import { Panel, Scroller } from './panel.tsx';

const ROWS_MAX = 40;
const SPANS = { All: Infinity, '1 hour': 3600, '10 min': 600, '1 min': 60 };
const TICK_SECONDS = [5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 43200, 86400];
/** The part of the axis that a character of a label needs, in percent, on a phone and on a small laptop. */
const PERCENT_PER_CHARACTER = innerWidth < 700 ? 4 : 1.2;

/** Capitals are wider than that. */
const ROOMY = 1.3;
const ROOM_FACTOR = 1.12;

interface Axis {
  from: Microseconds;
  to: Microseconds;
  now: Microseconds;
}

function percentOf({ from, to }: Axis, time: Microseconds): number {
  return (100 * (Math.max(time, from) - from)) / (to - from);
}

function tickDistance(span: Microseconds): Microseconds {
  const seconds = span / SECOND / 6;
  return SECOND * (TICK_SECONDS.find((tick) => tick >= seconds) ?? 86400 * Math.ceil(seconds / 86400));
}

/** The axis grows by whole ticks, so that the bars do not shift with every frame. It has room after `now`. */
function axisOf(first: Microseconds, now: Microseconds, spanSeconds: number): Axis {
  const from = Math.max(first, now - spanSeconds * SECOND);
  const distance = tickDistance(now - from);
  return {
    from,
    now,
    to: from + Math.max(30 * SECOND, distance * (Math.floor((ROOM_FACTOR * (now - from)) / distance) + 1)),
  };
}

function Ticks({ axis }: { axis: Axis }): JSX.Element {
  const distance = tickDistance(axis.to - axis.from);
  const times: Microseconds[] = [];
  for (let time = Math.ceil(axis.from / distance) * distance; percentOf(axis, time) < 88; time += distance)
    times.push(time);
  return (
    <div class="track-bars">
      {times.map((time) => (
        <span key={time} class="tick" style={{ left: `${percentOf(axis, time)}%` }}>
          {clockText(time)}
        </span>
      ))}
    </div>
  );
}

interface Span {
  mark: Mark;
  end: Microseconds;
}

function spansOf({ marks }: Track, axis: Axis): Span[] {
  return marks
    .map((mark, at) => ({ mark, end: marks[at + 1]?.time ?? axis.now }))
    .filter(({ mark, end }) => mark.state !== 'removed' && end >= axis.from);
}

function isOutage({ mark }: Span): boolean {
  return mark.state === 'blackout' || mark.state === 'down';
}

function spanText({ mark, end }: Span): string {
  const place = mark.node === undefined || mark.kind === 'node' ? '' : ` on ${mark.node}`;
  return `${clockText(mark.time, 3)} ${mark.text}${place}, ${durationText(end - mark.time)}`;
}

interface RowProps {
  track: Track;
  axis: Axis;
  nodes: string[];
  timeStands: boolean;
}

function Row({ track, axis, nodes, timeStands }: RowProps): JSX.Element {
  const spans = spansOf(track, axis);
  const outage = spans
    .filter(isOutage)
    .reduce((sum, { mark, end }) => sum + end - Math.max(mark.time, axis.from), 0);
  const name = track.kind === 'cluster' ? 'Quorum' : track.name;
  const isSelected = selection.value !== undefined && keyOf(selection.value) === keyOf(track);
  return (
    <div class={isSelected ? 'track selected' : 'track'}>
      <span class="object-name" title={name}>
        {name}
      </span>
      <div class="track-bars" role="img" aria-label={spans.slice(-8).map(spanText).join('; ') || 'Removed'}>
        {spans.map((span, at) => {
          const { mark, end } = span;
          const left = percentOf(axis, mark.time);
          const runsOn = mark.state === 'up' && mark.kind !== 'node' ? mark.node : undefined;
          const label = runsOn ?? mark.text;
          const labelWidth = (label.length + 1) * PERCENT_PER_CHARACTER;
          // Auto stops with the last change, so the bar of the present state would have no length.
          const isPresent = timeStands && mark === track.marks.at(-1) && mark.state !== 'blackout';
          const width = percentOf(axis, end) - left;
          const hasLabel = width > labelWidth || (isPresent && ROOMY * labelWidth < 100 - left);
          const owner = nodes.indexOf(mark.kind === 'node' ? mark.name : (mark.node ?? ''));
          return (
            <span
              key={at}
              class={`span span-${mark.phase === 'setup' ? 'setup' : mark.state} ${owner < 0 ? '' : nodeColour(owner)} ${isPresent && width <= labelWidth ? 'span-present' : ''}`}
              style={{ left: `${left}%`, width: `${width}%` }}
              title={mark.meaning === undefined ? spanText(span) : `${spanText(span)}\n${mark.meaning}`}
            >
              {hasLabel && <span>{label}</span>}
            </span>
          );
        })}
      </div>
      <span class="track-outage">{outage > 0 ? durationText(outage) : '–'}</span>
    </div>
  );
}

const byName = new Intl.Collator('en', { numeric: true });

/** When something last happened, or -1 if the object was up all the time. */
function lastChange({ marks }: Track): Microseconds {
  const last = marks.at(-1);
  return last === undefined || (marks.length === 1 && last.state === 'up') ? -1 : last.time;
}

/** The tracks that changed come first. If there are too many, those that changed last are shown. */
function chooseRows(all: Track[], selected: Track | undefined): Track[] {
  const urgency = (track: Track): number => (track === selected ? Number.MAX_VALUE : lastChange(track));
  const rank = (track: Track): number =>
    (lastChange(track) < 0 ? 3 : 0) + { role: 0, vm: 0, node: 1, cluster: 2 }[track.kind];
  return all
    .sort((a, b) => urgency(b) - urgency(a))
    .slice(0, ROWS_MAX)
    .sort((a, b) => rank(a) - rank(b) || byName.compare(a.name, b.name));
}

function Legend(): JSX.Element {
  const entries = {
    setup: 'Set-up',
    migrating: 'Copy',
    blackout: 'Blackout',
    paused: 'Paused',
    down: 'Down',
  };
  return (
    <span class="legend">
      {Object.entries(entries).map(([state, text]) => (
        <span key={state}>
          <span class={`span span-${state}`} /> {text}
        </span>
      ))}
    </span>
  );
}

export function Timeline({ frame }: { frame: Frame }): JSX.Element {
  const shownSpan = useSignal<keyof typeof SPANS>('All');
  const { byKey } = tracks.value;
  const selected = selection.value && byKey.get(keyOf(selection.value));
  const rows = useMemo(() => chooseRows([...byKey.values()], selected), [tracks.value, selected]);
  const first = Math.min(frame.time, ...rows.map((track) => track.marks[0]?.time ?? Infinity));
  const axis = axisOf(first, frame.time, SPANS[shownSpan.value]);
  const nodes = frame.nodes.map((node) => node.name);
  const tools = (
    <>
      <Legend />
      <select
        aria-label="Time span"
        value={shownSpan}
        onChange={(event) => (shownSpan.value = event.currentTarget.value as keyof typeof SPANS)}
      >
        {Object.keys(SPANS).map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </>
  );
  return (
    <Panel id="timeline" title="Timeline" tools={tools}>
      <Scroller label="States over time">
        <div class="track axis">
          <span />
          <Ticks axis={axis} />
          <span class="track-outage">Downtime</span>
        </div>
        {rows.map((track) => (
          <Row key={keyOf(track)} track={track} axis={axis} nodes={nodes} timeStands={!frame.ticking} />
        ))}
        {byKey.size > rows.length && (
          <p class="empty">
            {countText(byKey.size - rows.length, 'more object')}. Select one to see its row.
          </p>
        )}
      </Scroller>
    </Panel>
  );
}
