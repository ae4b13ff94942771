// The votes, and which single loss the cluster would not survive.
import type { JSX } from 'preact';
import { countText } from '../format.ts';
import type { Pool, Quorum, Status, Voter } from '../snapshot.ts';
import { Icon, StatusText } from './icon.tsx';
import { Panel, Scroller } from './panel.tsx';

function oneOf(names: string[], plural: string): string {
  return names.length > 4
    ? `one of ${names.length} ${plural}`
    : new Intl.ListFormat('en', { type: 'disjunction' }).format(names);
}

/** The pool of Storage Spaces Direct has a quorum of its own, which counts drives. */
function poolOutlook({ quorumLost, criticalNodes }: Pool): Status | undefined {
  if (quorumLost) return { text: 'The storage pool has lost its quorum', tone: 'bad' };
  if (criticalNodes.length === 0) return undefined;
  return { text: `The storage pool stops if ${oneOf(criticalNodes, 'nodes')} fails`, tone: 'warning' };
}

function outlook({ voters, status }: Quorum): Status | undefined {
  const asked = voters.filter((voter) => voter.survivesLoss !== undefined);
  const fatal = asked.filter((voter) => voter.survivesLoss === false).map((voter) => voter.name);
  if (asked.length === 0 || status.tone === 'bad') return undefined;
  if (fatal.length === 0) return { text: 'Survives the loss of any one voter', tone: 'good' };
  return { text: `Stops if ${oneOf(fatal, 'voters')} fails`, tone: 'warning' };
}

function VoterChip({ voter }: { voter: Voter }): JSX.Element {
  const icon = !voter.present ? 'bad' : voter.survivesLoss === false ? 'warning' : undefined;
  const label = voter.present ? 'Needed for quorum' : 'Missing';
  return (
    <li
      class={`voter${voter.current === 0 ? ' no-vote' : ''}`}
      title={`${voter.name}: assigned vote ${voter.assigned}, current vote ${voter.current}`}
    >
      {icon !== undefined && (
        <span class={`status tone-${icon}`}>
          <Icon name={icon} label={label} />
        </span>
      )}
      <span class="object-name">{voter.kind === 'witness' ? 'Witness' : voter.name}</span>
      <b>{voter.current}</b>
    </li>
  );
}

export function Votes({ quorum, pool }: { quorum: Quorum; pool: Pool | undefined }): JSX.Element {
  const ofPool = pool && poolOutlook(pool);
  const count = (
    <span class="summary">
      {quorum.present} of {countText(quorum.total, 'vote')}, {quorum.needed} needed
    </span>
  );
  return (
    <Panel id="votes" title="Quorum" tools={count}>
      <Scroller label="Current votes">
        <p class="outlook">
          <StatusText status={outlook(quorum) ?? quorum.status} />
        </p>
        {ofPool && (
          <p class="outlook">
            <StatusText status={ofPool} />
          </p>
        )}
        <ul class="voters">
          {quorum.voters.map((voter) => (
            <VoterChip key={`${voter.kind}:${voter.name}`} voter={voter} />
          ))}
        </ul>
      </Scroller>
    </Panel>
  );
}
