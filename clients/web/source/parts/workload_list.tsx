// The roles and VMs of one node: as tiles, or as small cells in a large cluster.
import type { JSX, TargetedKeyboardEvent } from 'preact';
import { useId } from 'preact/hooks';
import { memoryText } from '../format.ts';
import type { Migration, Workload } from '../snapshot.ts';
import { keyOf, select } from '../state/picture.ts';
import { openContextMenu } from './action_menu.tsx';
import { Icon, StatusText } from './icon.tsx';

export interface WorkloadListProps {
  node: string;
  workloads: Workload[];
  /** Those that are on their way to this node. */
  arriving: Workload[];
  asCells: boolean;
  /** The key of the selected workload, if it is one of these. */
  selected: string | undefined;
  /** In lower case. Workloads whose names lack it are faded. */
  search: string;
}

function progressText(migration: Migration): string {
  return migration.percent === undefined ? migration.phase : `${migration.phase} ${migration.percent}%`;
}

function describe({ name, memory, status, note, migration }: Workload): string {
  const move = migration && `${migration.kind}${migration.to === undefined ? '' : ` to ${migration.to}`}`;
  return [
    name,
    memory && memoryText(memory),
    status.text,
    note?.text,
    move,
    migration && progressText(migration),
  ]
    .filter(Boolean)
    .join(', ');
}

function Progress({ migration }: { migration: Migration }): JSX.Element | null {
  if (migration.percent === undefined) return null;
  return (
    <span class="tile-progress">
      <span style={{ width: `${migration.percent}%` }} />
    </span>
  );
}

function Tile({ workload }: { workload: Workload }): JSX.Element {
  const { name, memory, status, note, migration } = workload;
  const progress = migration && ({ text: progressText(migration), tone: 'busy' } as const);
  return (
    <>
      <span class="tile-line">
        <Icon name={memory === undefined ? 'role' : 'vm'} />
        <span class="tile-name">{name}</span>
        {memory !== undefined && <span class="tile-memory">{memoryText(memory)}</span>}
        {migration?.percent === undefined && <StatusText status={progress ?? status} />}
      </span>
      {progress !== undefined && migration?.percent !== undefined && <StatusText status={progress} />}
      {note !== undefined && <StatusText status={note} />}
      {workload.kind === 'vm' && <StatusText status={{ text: 'Not clustered', tone: 'off' }} />}
      {migration !== undefined && <Progress migration={migration} />}
    </>
  );
}

function Arrival({ workload }: { workload: Workload }): JSX.Element {
  return (
    <div class="tile arriving" aria-hidden="true" title={describe(workload)}>
      <span class="tile-line">
        <Icon name="arrow" />
        <span class="tile-name">{workload.name}</span>
        <span class="status">Arriving</span>
      </span>
      {workload.migration !== undefined && <Progress migration={workload.migration} />}
    </div>
  );
}

function isOrdinary({ kind, core, status, note, migration }: Workload): boolean {
  return kind === 'role' && status.tone === 'good' && !core && !note && !migration;
}

/** A longer name needs a whole row of a crowded node. */
const SHORT_NAME_LENGTH = 7;

function classOf(workload: Workload, { asCells, search }: WorkloadListProps): string {
  const worst =
    workload.note && ['warning', 'bad'].includes(workload.note.tone) ? workload.note : workload.status;
  return [
    asCells ? 'cell' : 'tile',
    `tone-${workload.migration === undefined ? worst.tone : 'busy'}`,
    workload.core && 'core',
    isOrdinary(workload) && 'ordinary',
    workload.name.length > SHORT_NAME_LENGTH && 'long',
    search !== '' && (workload.name.toLowerCase().includes(search) ? 'found' : 'faded'),
  ]
    .filter(Boolean)
    .join(' ');
}

/** How far each arrow key moves in a list that is laid out in rows. */
function keySteps(list: HTMLElement): Record<string, number | undefined> {
  const columns = getComputedStyle(list).gridTemplateColumns.split(' ').length;
  return {
    ArrowRight: 1,
    ArrowLeft: -1,
    ArrowDown: columns,
    ArrowUp: -columns,
    Home: -Infinity,
    End: Infinity,
  };
}

export function WorkloadList(props: WorkloadListProps): JSX.Element {
  const { node, workloads, arriving, asCells, selected } = props;
  const id = useId();
  const at = workloads.findIndex((workload) => keyOf(workload) === selected);

  const pointedAt = (event: Event): number => {
    const option = (event.target as Element).closest('[role=option]');
    return option === null ? -1 : [...(option.parentElement?.children ?? [])].indexOf(option);
  };
  const openMenuOf = (index: number, event: Event, list: HTMLElement): void => {
    const [workload, element] = [workloads[index], list.children[index]];
    if (workload !== undefined && element !== undefined) openContextMenu(workload, event, element);
  };
  const onKeyDown = (event: TargetedKeyboardEvent<HTMLElement>): void => {
    const list = event.currentTarget;
    const distance = keySteps(list)[event.key];
    if (event.key === 'Enter' || event.key === ' ') openMenuOf(Math.max(at, 0), event, list);
    if (distance === undefined) return;
    event.preventDefault();
    const to = at < 0 && event.key !== 'End' ? 0 : Math.max(0, Math.min(workloads.length - 1, at + distance));
    select(workloads[to]);
    list.children[to]?.scrollIntoView({ block: 'nearest' });
  };
  const arrivals = asCells
    ? []
    : arriving.map((workload) => <Arrival key={keyOf(workload)} workload={workload} />);
  if (workloads.length === 0)
    return <div class="workloads">{arrivals.length > 0 ? arrivals : <p class="empty">No roles</p>}</div>;
  return (
    <div
      class={asCells ? 'workloads cells' : 'workloads'}
      role="listbox"
      aria-label={`Roles on ${node}`}
      aria-activedescendant={at < 0 ? undefined : id}
      tabIndex={0}
      onKeyDown={onKeyDown}
      onClick={(event) => pointedAt(event) >= 0 && select(workloads[pointedAt(event)])}
      onContextMenu={(event) =>
        openMenuOf(event.button === 2 ? pointedAt(event) : at, event, event.currentTarget)
      }
    >
      {workloads.map((workload, index) => (
        <div
          key={keyOf(workload)}
          id={index === at ? id : undefined}
          data-key={keyOf(workload)}
          class={classOf(workload, props)}
          role="option"
          aria-selected={index === at}
          aria-label={asCells ? describe(workload) : undefined}
          title={describe(workload)}
        >
          {!asCells && <Tile workload={workload} />}
        </div>
      ))}
      {arrivals}
    </div>
  );
}
