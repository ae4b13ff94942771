// The bar at the top: the course, the clock, undo and saving, with their shortcuts.
import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Clock, Frame } from '../connection.ts';
import { clockText } from '../format.ts';
import { openedForm } from '../state/open_form.ts';
import { frame as latestFrame, onlyWatches } from '../state/picture.ts';
import {
  changeClock,
  contents,
  dialog,
  loading,
  obstacle,
  offerNewTrainee,
  run,
  saveScenario,
  step,
} from '../state/session.ts';
import { isDark, switchTheme } from '../state/theme.ts';
import { shownName } from '../state/trainee.ts';
import { focusConsole } from '../state/typed_lines.ts';
import { Icon, type IconName } from './icon.tsx';

const SPEEDS = [1, 2, 5, 10, 60, 600];

const modes: [Clock['mode'], IconName, string, string][] = [
  ['auto', 'auto', 'Auto', 'Time passes while a command waits or the cluster reacts'],
  ['running', 'play', 'Run', 'Time always passes'],
  ['paused', 'pause', 'Pause', 'Time stands (Alt+P)'],
];

const isUsable = computed(() => !loading.value && !onlyWatches.value);

function undo(): void {
  void run('undo');
}

const shortcuts: Record<string, (() => void) | undefined> = {
  KeyP: () => changeClock({ mode: latestFrame.value?.clock.mode === 'paused' ? 'auto' : 'paused' }),
  KeyN: step,
  KeyZ: undo,
  KeyC: focusConsole,
};

function onShortcut(event: KeyboardEvent): void {
  // AltGr arrives as Ctrl+Alt, and types characters.
  const action =
    event.altKey && !event.ctrlKey && !event.metaKey && shortcuts[`Key${event.key.toUpperCase()}`];
  if (!action || dialog.value !== undefined || obstacle.value !== undefined || !isUsable.value) return;
  // The command of a dialog may wait for the clock, so only the clock's keys work behind it.
  if (openedForm.value !== undefined && (action === undo || action === focusConsole)) return;
  event.preventDefault();
  action();
}

function ClockControls({ frame: { clock, time, ticking } }: { frame: Frame }): JSX.Element {
  const speeds = [...new Set([...SPEEDS, clock.speed])].sort((a, b) => a - b);
  return (
    <div class="clock" role="group" aria-label="Simulated time">
      <span class={ticking ? 'time ticking' : 'time'} role="timer" title="Simulated time">
        <Icon name={ticking ? 'play' : 'pause'} label={ticking ? 'Time passes' : 'Time stands'} />
        {clockText(time, 1)}
      </span>
      <span class="segments">
        {modes.map(([mode, icon, label, title]) => (
          <button
            key={mode}
            title={title}
            aria-pressed={clock.mode === mode}
            disabled={onlyWatches.value}
            onClick={() => changeClock({ mode })}
          >
            <Icon name={icon} />
            {label}
          </button>
        ))}
      </span>
      <button title="Run to the next thing that happens (Alt+N)" disabled={onlyWatches.value} onClick={step}>
        <Icon name="step" />
        Step
      </button>
      <select
        aria-label="Speed"
        title="Speed"
        disabled={onlyWatches.value}
        value={clock.jumps ? '' : clock.speed}
        onChange={(event) => changeClock({ speed: Number(event.currentTarget.value) })}
      >
        {clock.jumps && <option value="">No waiting</option>}
        {speeds.map((speed) => (
          <option key={speed} value={speed}>
            {speed}× speed
          </option>
        ))}
      </select>
    </div>
  );
}

/** A newcomer at an open tab sees whose work it has. */
function Trainee(): JSX.Element | null {
  const name = shownName.value;
  if (name === undefined || contents.value.server) return null;
  return (
    <button title={`This is the work of ${name}. Click if you are somebody else.`} onClick={offerNewTrainee}>
      <Icon name="person" label="Trainee:" />
      <span class="trainee">{name}</span>
    </button>
  );
}

export function Toolbar({ frame }: { frame: Frame | undefined }): JSX.Element {
  useEffect(() => {
    addEventListener('keydown', onShortcut);
    return () => removeEventListener('keydown', onShortcut);
  }, []);
  return (
    <header class="toolbar">
      <div class="toolbar-group">
        <h1>
          <Icon name="cluster" />
          wsfcsim <span>labs</span>
        </h1>
        <button onClick={() => (dialog.value = 'course')}>
          <Icon name="course" />
          Course
        </button>
        <Trainee />
      </div>
      {frame !== undefined && <ClockControls frame={frame} />}
      <div class="toolbar-group">
        <button title="Take back the last change (Alt+Z)" disabled={!isUsable.value} onClick={undo}>
          <Icon name="undo" />
          Undo
        </button>
        <button
          title="Download a scenario that repeats everything so far"
          disabled={!isUsable.value}
          onClick={() => saveScenario()}
        >
          <Icon name="download" />
          Save as scenario
        </button>
        <button aria-label="Dark theme" title="Dark theme" aria-pressed={isDark.value} onClick={switchTheme}>
          <Icon name="theme" />
        </button>
        <button aria-label="Help" title="Help" onClick={() => (dialog.value = 'help')}>
          <Icon name="help" />
        </button>
      </div>
    </header>
  );
}
