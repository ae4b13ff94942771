// The present or last live migration of the selected VM, pass by pass.
import type { JSX } from 'preact';
import type { Attempt, Pass, WatchedMigration } from '../snapshot.ts';
import { StatusText } from './icon.tsx';
import { MenuButton } from './inspector.tsx';
import { Panel, Scroller } from './panel.tsx';

/** The chart is drawn in percent, and stretched to its box. */
const FULL = 100;

function PassShape({ pass, attempt }: { pass: Pass; attempt: Attempt }): JSX.Element {
  const x = (time: number): number => (FULL * time) / Math.max(attempt.length, 1);
  const y = (bytes: number): number => FULL - (FULL * bytes) / Math.max(attempt.highest, 1);
  const [from, to] = [x(pass.left[0]?.time ?? 0), x(pass.left.at(-1)?.time ?? 0)];
  const edge = pass.left.map(({ time, bytes }) => `${x(time)},${y(bytes)}`).join(' ');
  return (
    <g>
      <title>{`${pass.label}: ${pass.size} in ${pass.duration}`}</title>
      <polygon class={pass.isRest ? 'rest' : 'left'} points={`${from},${FULL} ${edge} ${to},${FULL}`} />
      {pass.changed !== undefined && (
        <line class="changed" x1={from} y1={FULL} x2={to} y2={y(pass.changed)} />
      )}
    </g>
  );
}

function Chart({ attempt }: { attempt: Attempt }): JSX.Element {
  const { blackout, length } = attempt;
  const percent = (time: number): string => `${(FULL * time) / Math.max(length, 1)}%`;
  return (
    <figure class="copy-chart">
      <figcaption class="legend">
        <span>
          <span class="key left" /> Left to send
        </span>
        <span>
          <span class="key changed" /> Changed meanwhile
        </span>
        <span>
          <span class="key blackout" /> Blackout{blackout && <b>{blackout.text}</b>}
        </span>
      </figcaption>
      <div class="plot">
        {blackout && (
          <span class="blackout" style={{ left: percent(blackout.time), width: percent(blackout.length) }} />
        )}
        <svg
          viewBox={`0 0 ${FULL} ${FULL}`}
          preserveAspectRatio="none"
          role="img"
          aria-label="The memory that is left to send, over time. The table of passes has the figures."
        >
          {attempt.passes.map((pass) => (
            <PassShape key={pass.label} pass={pass} attempt={attempt} />
          ))}
        </svg>
      </div>
      <span class="highest">{attempt.highestText}</span>
      <div class="time-axis">
        <span>0 s</span>
        <span>{attempt.lengthText}</span>
      </div>
    </figure>
  );
}

function Rates({ rates }: Pick<WatchedMigration, 'rates'>): JSX.Element {
  const highest = Math.max(1, ...rates.map(({ value }) => value));
  return (
    <dl class="rates">
      {rates.map(({ label, value, text }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>
            <b>{text}</b>
            <span class="rate" style={{ width: `${(FULL * value) / highest}%` }} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Passes({ attempt: { passes, handover } }: { attempt: Attempt }): JSX.Element {
  return (
    <table class="passes" aria-label="Passes">
      <tbody>
        {passes.map(({ label, size, duration, isRest }) => (
          <tr key={label} class={isRest && 'rest'}>
            <th scope="row">{label}</th>
            <td>{size}</td>
            <td>{duration}</td>
          </tr>
        ))}
      </tbody>
      {handover !== undefined && (
        <tfoot>
          <tr class="rest" title="The state of the devices and the open files go to the destination.">
            <th scope="row" colSpan={2}>
              Handover
            </th>
            <td>{handover}</td>
          </tr>
        </tfoot>
      )}
    </table>
  );
}

interface MigrationProps {
  name: string;
  migration: WatchedMigration;
  hasControls: boolean;
}

export function MigrationPanel({ name, migration, hasControls }: MigrationProps): JSX.Element {
  const { phase, vmState, migrationState, reason, rates, attempt, controls } = migration;
  const subject = <span class="summary">{attempt ? `${name}, ${attempt.route}` : name}</span>;
  return (
    <Panel id="migration" title="Live migration" tools={subject}>
      {hasControls && (
        <div class="button-row">
          {controls.map(({ label, actions, dialogs }) => (
            <MenuButton key={label} label={label} actions={[...actions, ...dialogs]} />
          ))}
        </div>
      )}
      <Scroller label={`Live migration of ${name}`}>
        <p class="phase">
          <StatusText status={phase} />
          <span>VmState {vmState}</span>
          <span>MigrationState {migrationState}</span>
        </p>
        <p class="reason">{reason}</p>
        <div class="copy">
          {attempt && <Chart attempt={attempt} />}
          <div class="figures">
            <Rates rates={rates} />
            {attempt && attempt.passes.length > 0 && <Passes attempt={attempt} />}
          </div>
        </div>
      </Scroller>
    </Panel>
  );
}
