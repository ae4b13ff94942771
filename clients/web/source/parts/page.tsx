// The page's layout.
import type { ComponentChildren, JSX } from 'preact';
import type { Frame } from '../connection.ts';
import { events, frame, outage, problem } from '../state/picture.ts';
import { isShown, migrationPanel } from '../state/panels.ts';
import { markNoticed, type OtherWork } from '../state/progress.ts';
import {
  departures,
  dialog,
  loading,
  obstacle,
  offersSolvingAttempt,
  open,
  openSolvingAttempt,
  workInOtherVersions,
} from '../state/session.ts';
import { storageWorks } from '../state/storage.ts';
import { offerOtherWork, submitted } from '../state/submitting.ts';
import { ActionMenu } from './action_menu.tsx';
import { Console } from './console.tsx';
import { Dialogs } from './dialogs.tsx';
import { Announcement, Events } from './events.tsx';
import { FormDialog } from './form_dialog.tsx';
import { Icon } from './icon.tsx';
import { Networks, Volumes } from './infrastructure.tsx';
import { Inspector } from './inspector.tsx';
import { LabStatus } from './lab_status.tsx';
import { MigrationPanel } from './migration.tsx';
import { Nodes } from './nodes.tsx';
import { ClosedPanels } from './panel.tsx';
import { bottomHeight, Splitter } from './splitter.tsx';
import { Task } from './task.tsx';
import { Timeline } from './timeline.tsx';
import { Toolbar } from './toolbar.tsx';
import { Votes } from './votes.tsx';

interface NoticeProps {
  text: string;
  tone?: 'warning' | 'good';
  onClose?: () => void;
  children?: ComponentChildren;
}

function Notice({ text, tone = 'warning', onClose, children }: NoticeProps): JSX.Element {
  return (
    <p class={`notice notice-${tone}`} role={tone === 'good' ? 'status' : 'alert'}>
      <Icon name={tone} />
      <span>{text}</span>
      {children}
      {onClose !== undefined && (
        <button class="plain" aria-label="Close the message" onClick={onClose}>
          <Icon name="close" />
        </button>
      )}
    </p>
  );
}

function OtherVersion({ work }: { work: OtherWork }): JSX.Element {
  const { source } = work;
  const close = (): void => {
    markNoticed(work);
    workInOtherVersions.value = workInOtherVersions.value.filter((other) => other !== work);
  };
  return (
    <Notice
      text={`This browser has your work in another version of this ${work.kind === 'lab' ? 'lab' : 'practice cluster'}. It cannot be continued in this version. The course lists it under "Other work".`}
      onClose={close}
    >
      {source && <button onClick={() => void open(source)}>Continue in the earlier version</button>}
      <button onClick={() => offerOtherWork(work)}>Download that work</button>
    </Notice>
  );
}

function Submitted(): JSX.Element | null {
  if (submitted.value === undefined) return null;
  const { name, content } = submitted.value;
  return (
    <Notice
      tone="good"
      text={`${name}, with ${content}, was sent to your downloads. Give that file to your trainer.`}
      onClose={() => (submitted.value = undefined)}
    >
      <button onClick={() => (dialog.value = 'fileText')}>It has not arrived</button>
    </Notice>
  );
}

function Notices({ readOnly }: { readOnly: boolean }): JSX.Element {
  return (
    <>
      {!storageWorks.value && (
        <Notice text="Progress is not kept, because this browser lets the page store nothing more. Submit or save before you close it." />
      )}
      {readOnly && <Notice text="This page only watches the cluster. It cannot change it." />}
      {workInOtherVersions.value.map((work) => (
        <OtherVersion key={work.key} work={work} />
      ))}
      <Submitted />
      {offersSolvingAttempt.value && frame.value?.lab?.solved === false && (
        <Notice
          text="You solved this lab in another attempt. That one goes into the file with all labs."
          onClose={() => (offersSolvingAttempt.value = false)}
        >
          <button onClick={openSolvingAttempt}>Return to the solving attempt</button>
        </Notice>
      )}
      {outage.value !== undefined && <Notice text={outage.value} />}
      {problem.value !== undefined && (
        <Notice text={problem.value} onClose={() => (problem.value = undefined)} />
      )}
    </>
  );
}

function SelectedMigration({ shown }: { shown: Frame }): JSX.Element | null {
  const { name = '', migration } = shown.inspection ?? {};
  if (migration === undefined || migrationPanel.value === 'absent') return null;
  const hasControls = shown.lab === undefined && shown.readOnly !== true;
  return <MigrationPanel name={name} migration={migration} hasControls={hasControls} />;
}

function Panels({ shown }: { shown: Frame }): JSX.Element {
  const height = bottomHeight.value;
  // A new key resets the filters. On a server, another client may have started the lab.
  const visit = `${departures.value} ${shown.lab?.name ?? ''}`;
  return (
    <div class="panels" style={height === undefined ? {} : { '--bottom-height': `${height}vh` }}>
      <Task lab={shown.lab} hasPool={shown.pool !== undefined} />
      <div class={height === undefined ? 'work fitted' : 'work'}>
        <div class="top">
          <div class="middle">
            <Nodes key={visit} frame={shown} />
            <div class="infrastructure">
              {shown.networks.length > 0 && <Networks frame={shown} />}
              {(shown.volumes.length > 0 || shown.pool !== undefined) && <Volumes frame={shown} />}
            </div>
            <SelectedMigration shown={shown} />
            <Timeline frame={shown} />
          </div>
          <div class="side">
            {shown.quorum !== undefined && <Votes quorum={shown.quorum} pool={shown.pool} />}
            {shown.inspection !== undefined && <Inspector inspection={shown.inspection} />}
          </div>
        </div>
        <Splitter />
        <div class="bottom">
          <Console />
          {events.value.length > 0 && <Events key={visit} />}
        </div>
      </div>
      <ClosedPanels />
    </div>
  );
}

export function Page(): JSX.Element {
  const shown = frame.value;
  return (
    <>
      <Toolbar frame={shown} />
      <main aria-busy={loading.value} class={obstacle.value === 'whoIsThere' ? 'covered' : undefined}>
        <Notices readOnly={shown?.readOnly === true} />
        {shown?.lab !== undefined && !isShown('task') && <LabStatus lab={shown.lab} />}
        {shown !== undefined && <Panels shown={shown} />}
        {loading.value && <p class="loading">Building the cluster…</p>}
        <Announcement />
        <ActionMenu />
        <Dialogs />
        <FormDialog />
      </main>
    </>
  );
}
