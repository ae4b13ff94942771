// The commands that were typed or chosen from a menu, with their output.
import { useComputed } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { type Entry, entries } from '../state/console_log.ts';
import { isShown } from '../state/panels.ts';
import { frame } from '../state/picture.ts';
import { canSkipWait, contents, running, skipWait } from '../state/session.ts';
import { focusConsole, stop, typedAhead, unfinished } from '../state/typed_lines.ts';
import { CommandInput } from './command_input.tsx';
import { Icon } from './icon.tsx';
import { Panel } from './panel.tsx';

function Line({ line, column = 0 }: { line: string; column?: number }): JSX.Element {
  const wrong = column > 0 ? (/^\S*/.exec(line.slice(column - 1))?.[0] ?? '') : '';
  const continued = (text: string): string => text.replaceAll('\n', '\n>> ');
  if (wrong === '') return <div class="typed">&gt; {continued(line)}</div>;
  return (
    <div class="typed">
      &gt; {continued(line.slice(0, column - 1))}
      <u>{wrong}</u>
      {continued(line.slice(column - 1 + wrong.length))}
    </div>
  );
}

/** A heading, a line of dashes, and the rows up to the next empty line. */
const TABLE = /(^.+\n *-+(?: +-+)* *$(?:\n.+)*)/m;

/** Sentences wrap, and tables scroll sideways. */
function withTables(text: string): ComponentChildren {
  return text.split(TABLE).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <span key={at} class="table">
        {part}
      </span>
    ),
  );
}

function EntryText({ entry: { line, result, text, column } }: { entry: Entry }): JSX.Element {
  const failed = result === 'invalid' || result === 'refused';
  return (
    <div class={`entry entry-${result ?? 'waiting'}`}>
      {line !== undefined && <Line line={line} column={column} />}
      {text !== '' && (
        <pre>
          {failed && <Icon name="bad" label="Error:" />}
          {withTables(text)}
        </pre>
      )}
      {result === 'interrupted' && line !== undefined && (
        <pre>Stopped. What the command started goes on.</pre>
      )}
    </div>
  );
}

function Waiting(): JSX.Element | null {
  const paused = useComputed(() => frame.value?.clock.mode === 'paused');
  if (running.value === 0) return null;
  const ahead = typedAhead.value.length;
  return (
    <div class="waiting">
      <span>
        {paused.value ? 'The command runs, and time is paused.' : 'The command runs.'}
        {ahead > 0 && ` ${ahead} more after it.`}
      </span>
      {canSkipWait() && <button onClick={skipWait}>Skip to its end</button>}
      <button onClick={stop}>Stop</button>
    </div>
  );
}

export function Console(): JSX.Element {
  const { server } = contents.value;
  const log = useRef<HTMLDivElement>(null);
  const showEnd = (): void => log.current?.scrollTo(0, log.current.scrollHeight);
  useLayoutEffect(showEnd, [entries.value, unfinished.value]);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(showEnd);
    if (log.current !== null) observer.observe(log.current, { box: 'border-box' });
    return () => observer.disconnect();
  }, [isShown('console')]);
  const focusUnlessSelecting = (): void => {
    if (getSelection()?.isCollapsed !== false) focusConsole();
  };
  return (
    <Panel
      id="console"
      title="Console"
      tools={<span class="summary">{server ? 'Takes single commands' : 'Takes everyday PowerShell'}</span>}
    >
      <div class="log" role="log" aria-label="Output" tabIndex={0} ref={log} onClick={focusUnlessSelecting}>
        {entries.value.length === 0 && (
          <p class="log-welcome">
            Try Get-ClusterNode or Get-ClusterGroup.{' '}
            {server
              ? 'On a server, this console takes cmdlets and pipelines of them. For variables and script blocks, attach wsfcsim shell or wsfcsim powershell.'
              : 'Pipelines, variables, script blocks and loops work, and Get-Help explains a cmdlet.'}{' '}
            Actions from the menus appear here as commands.
          </p>
        )}
        {entries.value.map((entry) => (
          <EntryText key={entry} entry={entry} />
        ))}
        {unfinished.value.length > 0 && <Line line={unfinished.value.join('\n')} />}
      </div>
      <Waiting />
      <CommandInput />
    </Panel>
  );
}
