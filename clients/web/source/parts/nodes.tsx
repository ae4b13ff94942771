// The nodes with their memory, roles and VMs.
import { useSignal } from '@preact/signals';
import { Component, type JSX } from 'preact';
import type { Frame } from '../connection.ts';
import { countText, memoryText } from '../format.ts';
import type { ClusterNode, Tone, Workload } from '../snapshot.ts';
import { openForm } from '../state/open_form.ts';
import { keyOf, onlyWatches, select, selection } from '../state/picture.ts';
import { openContextMenu } from './action_menu.tsx';
import { useGliding } from './gliding.ts';
import { Icon, StatusText } from './icon.tsx';
import { nodeColour } from './node_colour.ts';
import { ObjectButton } from './object_button.tsx';
import { Panel, Scroller } from './panel.tsx';
import { WorkloadList, type WorkloadListProps } from './workload_list.tsx';

/** Above these numbers of roles, tiles get narrow on a low screen, and become cells. */
const WIDE_TILES_MAX = 8;
const TILES_MAX = 80;
/** Up to this number of nodes stand side by side, so that none is out of sight. */
const ONE_ROW_MAX = 6;
/** The characters of a name that fit into a narrow tile. */
const NARROW_NAME_MAX = 8;

const cellLegend: [Tone, string][] = [
  ['good', 'Running'],
  ['busy', 'Changing'],
  ['off', 'Off'],
  ['paused', 'Paused'],
  ['warning', 'Warning'],
  ['bad', 'Failed'],
];

interface CardProps {
  node: ClusterNode;
  number: number;
  list: WorkloadListProps;
}

class NodeCard extends Component<CardProps> {
  // Most nodes of a large cluster do not change from one frame to the next.
  override shouldComponentUpdate(next: CardProps): boolean {
    return JSON.stringify(next) !== JSON.stringify(this.props);
  }

  override render({ node, number, list }: CardProps): JSX.Element {
    const object = { kind: 'node', name: node.name } as const;
    const used = node.memory > 0 ? Math.min(100, (100 * node.memoryUsed) / node.memory) : 0;
    const rack = node.rack && `Rack ${node.rack}`;
    const places = [node.site, rack, node.partition && `Partition ${node.partition}`].filter(Boolean);
    return (
      <div
        class={`node tone-${node.status.tone} ${nodeColour(number)}`}
        role="group"
        aria-label={`Node ${node.name}`}
        onContextMenu={(event) => openContextMenu(object, event, event.target as Element)}
      >
        <div class="node-head">
          <ObjectButton object={object}>
            <Icon name="node" />
          </ObjectButton>
          <StatusText status={node.status} />
        </div>
        <div class="node-facts">
          <span>
            {memoryText(node.memoryUsed).replace(' GiB', '')} of {memoryText(node.memory)}
          </span>
          {node.note !== undefined && <StatusText status={node.note} />}
          {places.length > 0 && <span>{places.join(' · ')}</span>}
        </div>
        <div class="memory" aria-hidden="true">
          <span style={{ width: `${used}%` }} />
        </div>
        <WorkloadList {...list} />
      </div>
    );
  }
}

function groupBy(
  workloads: Workload[],
  nodeOf: (workload: Workload) => string | undefined,
): Map<string | undefined, Workload[]> {
  const groups = new Map<string | undefined, Workload[]>();
  for (const workload of workloads) {
    const group = groups.get(nodeOf(workload)) ?? [];
    groups.set(nodeOf(workload), group);
    group.push(workload);
  }
  return groups;
}

function CellLegend(): JSX.Element {
  return (
    <span class="legend">
      {cellLegend.map(([tone, text]) => (
        <span key={tone}>
          <span class={`cell tone-${tone}`} /> {text}
        </span>
      ))}
    </span>
  );
}

/** Every host's menu has this entry too, but a newcomer may not look there. */
function CreateCluster({ host }: { host: string }): JSX.Element {
  const open = (): void => {
    select({ kind: 'node', name: host });
    void openForm('CREATE_CLUSTER');
  };
  return (
    <button aria-haspopup="dialog" disabled={onlyWatches.value} onClick={open}>
      Create cluster…
    </button>
  );
}

export function Nodes({ frame }: { frame: Frame }): JSX.Element {
  const typed = useSignal('');
  const search = typed.value.trim().toLowerCase();
  const workloads = [
    ...frame.workloads.filter((one) => !one.core),
    ...frame.workloads.filter((one) => one.core),
  ];
  const owned = groupBy(workloads, (workload) => workload.node);
  const arriving = groupBy(workloads, (workload) => workload.migration?.to);
  const asCells = workloads.length > TILES_MAX;
  const isCrowded =
    workloads.length > WIDE_TILES_MAX &&
    workloads.every(({ core, name }) => core ?? name.length <= NARROW_NAME_MAX);
  const selectedKey = selection.value && keyOf(selection.value);
  const selected = workloads.find((workload) => keyOf(workload) === selectedKey);
  useGliding(workloads, frame.cursor.generation);

  const listOf = (node: string | undefined): WorkloadListProps => ({
    node: node ?? 'no node',
    workloads: owned.get(node) ?? [],
    arriving:
      node === undefined ? [] : (arriving.get(node) ?? []).filter((workload) => workload.node !== node),
    asCells,
    selected: selected !== undefined && selected.node === node ? selectedKey : undefined,
    search,
  });
  const selectFound = (): void => {
    const names = workloads.map((workload) => workload.name.toLowerCase());
    const found =
      workloads[names.indexOf(search)] ?? workloads[names.findIndex((name) => name.includes(search))];
    if (found !== undefined) select(found);
  };
  const machines = workloads.filter((workload) => workload.memory !== undefined).length;
  const tools = (
    <>
      {frame.cluster !== undefined && (
        <ObjectButton object={{ kind: 'cluster', name: frame.cluster.name }}>
          <Icon name="cluster" />
        </ObjectButton>
      )}
      {frame.cluster === undefined && frame.nodes[0] !== undefined && (
        <CreateCluster host={frame.nodes[0].name} />
      )}
      <span class="summary">
        {frame.cluster?.updating
          ? 'Updating run in progress'
          : `${countText(frame.nodes.length, 'host')}, ${countText(machines, 'VM')}`}
      </span>
      <input
        type="search"
        placeholder="Find a role"
        aria-label="Find a role"
        value={typed}
        onInput={(event) => (typed.value = event.currentTarget.value)}
        onKeyDown={(event) => event.key === 'Enter' && selectFound()}
      />
    </>
  );
  return (
    <Panel id="nodes" title="Nodes" tools={tools}>
      <Scroller label="Nodes and their roles">
        <div
          class={`node-grid${isCrowded ? ' crowded' : ''}${frame.nodes.length <= ONE_ROW_MAX ? ' one-row' : ''}`}
        >
          {frame.nodes.map((node, number) => (
            <NodeCard key={node.name} node={node} number={number} list={listOf(node.name)} />
          ))}
          {owned.has(undefined) && (
            <div class="node tone-off">
              <div class="node-head">No owner</div>
              <WorkloadList {...listOf(undefined)} />
            </div>
          )}
        </div>
      </Scroller>
      {asCells && <CellLegend />}
    </Panel>
  );
}
