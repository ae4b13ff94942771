// Networks with their cut links, and the storage pool with the volumes.
import type { JSX } from 'preact';
import type { Frame } from '../connection.ts';
import { bandwidthText, capacityText, countText } from '../format.ts';
import type { CutLink, Pool, Repair, Status, Volume } from '../snapshot.ts';
import { Icon, StatusText } from './icon.tsx';
import { ObjectButton } from './object_button.tsx';
import { Panel, Scroller } from './panel.tsx';

function Exceptions({ nodes }: { nodes: { node: string; status: Status }[] }): JSX.Element {
  return (
    <>
      {nodes.map(({ node, status }) => (
        <StatusText key={node} status={{ ...status, text: `${node}: ${status.text}` }} />
      ))}
    </>
  );
}

function cutText({ from, to, network }: CutLink): string {
  return `Cut: ${from} ↔ ${to}${network === undefined ? '' : ` on ${network}`}`;
}

export function Networks({ frame }: { frame: Frame }): JSX.Element {
  return (
    <Panel id="networks" title="Networks">
      <Scroller label="List of networks">
        <ul class="rows">
          {frame.networks.map((network) => (
            <li key={network.name}>
              <ObjectButton object={{ kind: 'network', name: network.name }}>
                <Icon name="network" />
              </ObjectButton>
              <span class="row-detail" title={`Cluster use: ${network.use}`}>
                {bandwidthText(network.bitsPerSecond)} ·{' '}
                {network.migrations > 0 ? countText(network.migrations, 'migration') : network.use}
              </span>
              <StatusText status={network.status} />
              <span class="row-notes">
                <Exceptions nodes={network.interfaces} />
              </span>
            </li>
          ))}
          {frame.cuts.length > 0 && (
            <li>
              <span class="row-notes">
                {frame.cuts.map((cut) => (
                  <StatusText key={cutText(cut)} status={{ text: cutText(cut), tone: 'bad' }} />
                ))}
              </span>
            </li>
          )}
        </ul>
      </Scroller>
    </Panel>
  );
}

function PoolSummary({ pool }: { pool: Pool }): JSX.Element {
  const space = `${capacityText(pool.allocated)} of ${capacityText(pool.size)}`;
  return (
    <>
      <ObjectButton object={{ kind: 'pool', name: pool.name }}>
        <Icon name="pool" />
      </ObjectButton>
      <span class="row-detail" title={`${space} allocated`}>
        {space}
      </span>
      <StatusText status={pool.health} />
    </>
  );
}

function RepairProgress({ repair: { running, percent } }: { repair: Repair }): JSX.Element {
  return (
    <span class="repair">
      {running ? 'Repair' : 'Repair suspended at'} {percent}%
      <progress aria-label="Repair" max={100} value={percent} />
    </span>
  );
}

function VolumeRow({ volume }: { volume: Volume }): JSX.Element {
  const { health, repair } = volume;
  const detail = [volume.owner, volume.resiliency ?? volume.use].filter(Boolean).join(' · ');
  return (
    <li>
      <ObjectButton object={{ kind: 'volume', name: volume.name }}>
        <Icon name="volume" />
      </ObjectButton>
      <span class="row-detail" title={detail}>
        {detail}
      </span>
      <StatusText status={volume.status} />
      <span class="row-notes">
        {health !== undefined && health.tone !== 'good' && (
          <StatusText status={{ ...health, text: health.text.replaceAll(',', ', ') }} />
        )}
        {repair !== undefined && <RepairProgress repair={repair} />}
        <Exceptions nodes={volume.access} />
      </span>
    </li>
  );
}

export function Volumes({ frame }: { frame: Frame }): JSX.Element {
  return (
    <Panel id="volumes" title="Storage" tools={frame.pool && <PoolSummary pool={frame.pool} />}>
      <Scroller label="List of disks">
        <ul class="rows">
          {frame.volumes.map((volume) => (
            <VolumeRow key={volume.name} volume={volume} />
          ))}
        </ul>
      </Scroller>
    </Panel>
  );
}
