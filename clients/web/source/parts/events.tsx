// The cluster's events, the newest first, each with the cause of an automatic action.
import { useComputed, useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { clockText, countText } from '../format.ts';
import type { ClusterEvent } from '../snapshot.ts';
import { events } from '../state/picture.ts';
import { Icon } from './icon.tsx';
import { Panel, Scroller } from './panel.tsx';

const ROWS_MAX = 100;
const symbols = { Critical: 'bad', Error: 'bad', Warning: 'warning', Information: 'information' } as const;

const filters: Record<string, ((event: ClusterEvent) => boolean) | undefined> = {
  'All events': () => true,
  Problems: (event) => event.level !== 'Information',
  'With a cause': (event) => event.cause !== undefined,
};

function searchText({ id, level, node, text, cause }: ClusterEvent): string {
  return [id, level, node, text, cause?.text, cause?.rule].join(' ').toLowerCase();
}

function Row({ event }: { event: ClusterEvent }): JSX.Element {
  const { time, id, level, node, moreNodes, text, cause } = event;
  return (
    <tr>
      <td>
        <span class={`status tone-${symbols[level]}`} title={level}>
          <Icon name={symbols[level]} label={level} />
          <span title={clockText(time, 6)}>{clockText(time)}</span>
        </span>
      </td>
      <td>{id === 0 ? '–' : id}</td>
      <td>
        {text}{' '}
        <span class="event-node">
          {node !== '' && `Logged on ${node}`}
          {moreNodes !== undefined && moreNodes > 0 && ` and ${moreNodes} more`}
        </span>
        {cause !== undefined && (
          <p class="cause">
            <b>Why:</b> {cause.text}{' '}
            {cause.rule !== undefined && <span class="event-node">Rule {cause.rule}</span>}
          </p>
        )}
      </td>
    </tr>
  );
}

/** For screen readers: only the latest problem is announced. */
export function Announcement(): JSX.Element {
  const text = useComputed(() => events.value.filter((event) => event.level !== 'Information').at(-1)?.text);
  return (
    <p class="unseen" aria-live="polite">
      {text}
    </p>
  );
}

export function Events(): JSX.Element {
  const search = useSignal('');
  const filter = useSignal('All events');
  const wanted = search.value.trim().toLowerCase();
  const found = events.value.filter(
    (event) => filters[filter.value]?.(event) && (wanted === '' || searchText(event).includes(wanted)),
  );
  const tools = (
    <>
      <input
        type="search"
        placeholder="Filter"
        aria-label="Filter the events"
        value={search}
        onInput={(event) => (search.value = event.currentTarget.value)}
      />
      <select
        aria-label="Kind of events"
        value={filter}
        onChange={(event) => (filter.value = event.currentTarget.value)}
      >
        {Object.keys(filters).map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </>
  );
  return (
    <Panel id="events" title="Events" tools={tools}>
      <Scroller label="List of events">
        {found.length === 0 ? (
          <p class="empty">No event matches the filter.</p>
        ) : (
          <table>
            <thead>
              <tr>
                <th>Time</th>
                <th>ID</th>
                <th>Message</th>
              </tr>
            </thead>
            <tbody>
              {found
                .slice(-ROWS_MAX)
                .map((event) => <Row key={event} event={event} />)
                .reverse()}
            </tbody>
          </table>
        )}
        {found.length > ROWS_MAX && (
          <p class="empty">
            {countText(found.length - ROWS_MAX, 'older event')}. Use the filter to find them.
          </p>
        )}
      </Scroller>
    </Panel>
  );
}
