// Where files come from: the first screen, and the list of clusters.
import { useRef } from 'preact/hooks';
import { download } from '../state/download.ts';
import {
  addFiles,
  chooseCluster,
  chosenClusters,
  clusters,
  embeddedFile,
  SAMPLE_FILES,
  showSample,
} from './plan.ts';

const COLLECTOR = 'Export-WsfcsimInventory.ps1';

export function lastChanged(file: File): string {
  return new Date(file.lastModified).toLocaleDateString(undefined, { dateStyle: 'medium' });
}

export function ChooseFiles({ label, main }: { label: string; main?: boolean }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" class={main ? 'main' : ''} onClick={() => input.current?.click()}>
        {label}
      </button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => {
          addFiles([...(currentTarget.files ?? [])]);
          currentTarget.value = ''; // so that the same file can be chosen again
        }}
      />
    </>
  );
}

function SaveFile({ name, label = name }: { name: string; label?: string }) {
  return (
    <button
      type="button"
      class="link"
      onClick={() => {
        download(name, embeddedFile(name));
      }}
    >
      {label}
    </button>
  );
}

export function About() {
  return (
    <details class="about">
      <summary>About this page</summary>
      <p>
        The simulator is part of this file, and a content security policy forbids every network request. The
        page stores nothing.
      </p>
      <p>
        wsfcsim is under the Apache License 2.0. It reads CSV files with libcsv, which is under the LGPL 2.1.
        Save the <SaveFile name="licences.txt" label="licences" /> or the{' '}
        <SaveFile name="libcsv-source.txt" label="source of libcsv" />.
      </p>
    </details>
  );
}

export function Welcome() {
  return (
    <div class="welcome">
      <h1>Will your Hyper-V cluster keep its VMs running?</h1>
      <p>
        Get one report on host failures, sizing, headroom, live migration, patching and a year’s downtime.
      </p>
      <div class="drop">
        <b>Drop your inventory here</b>
        <div>
          <ChooseFiles label="Choose files" main />
          <button type="button" onClick={showSample}>
            Show a sample
          </button>
        </div>
      </div>
      <div class="sources">
        <section>
          <h2>From VMware</h2>
          <p>
            An RVTools workbook (.xlsx), or its vInfo and vHost sheets as CSV files. The report plans the move
            to Hyper-V.
          </p>
        </section>
        <section>
          <h2>From Hyper-V</h2>
          <p>
            Run <SaveFile name={COLLECTOR} /> on a node, and drop the file that it writes. It only reads, and
            allows the most checks.
          </p>
        </section>
        <section>
          <h2>From a list</h2>
          <p>
            CSV, Excel or JSON from Get-VM, SCVMM or your own list, like{' '}
            {SAMPLE_FILES.map((name, at) => (
              <>
                {at > 0 && ' and '}
                <SaveFile key={name} name={name} />
              </>
            ))}
            .
          </p>
        </section>
      </div>
      <About />
    </div>
  );
}

export function Clusters() {
  if (clusters.value.length < 2) return null;
  return (
    <fieldset>
      <legend>Clusters</legend>
      {clusters.value.map(({ name, content }) => (
        <label key={name} class="choice">
          <input
            type="checkbox"
            checked={chosenClusters.value.includes(name)}
            onChange={(event) => {
              chooseCluster(name, event.currentTarget.checked);
            }}
          />
          <span>
            {name} <span class="hint">({content})</span>
          </span>
        </label>
      ))}
      <p class="hint">Each cluster gets a report. Select one to see only that, or several to merge them.</p>
    </fieldset>
  );
}
