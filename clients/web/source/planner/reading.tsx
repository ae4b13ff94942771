// "What was read": each file with its tables, their errors, and the lists that change how they are read.
import { decisionAbout, decisionOfList } from './decisions.ts';
import { ChooseFiles, lastChanged } from './inputs.tsx';
import { BLOCKING_TOPICS, type Table } from './job.ts';
import { AnswerButtons, questionsAbout } from './list_questions.tsx';
import { decide, files, isUnsettled, removeFile, replacements, tables, withdraw } from './plan.ts';
import { inPageWords } from './wording.ts';

/** The words of the option --table, and their labels. */
const KINDS = { vms: 'VMs', hosts: 'Hosts', roles: 'Cluster roles', nothing: 'Left out' };

const ELEMENTS = {
  VM: { kind: 'vms', noun: 'VM' },
  host: { kind: 'hosts', noun: 'host' },
  group: { kind: 'roles', noun: 'role' },
};

/** The words of the option --column, and their labels. */
const MEANINGS = {
  name: 'Name',
  host: 'Host of the VM',
  cluster: 'Cluster',
  state: 'State',
  hoststate: 'State of the host',
  clustered: 'Is clustered',
  memory: 'Memory',
  demand: 'Memory demand',
  processors: 'Processors',
  disk: 'Used disk space',
  nothing: 'Not used',
};

/** The box at the top has the errors that are questions. */
export function errorsOf(table: Table): string[] {
  const asked = questionsAbout(...BLOCKING_TOPICS).map(({ text }) => text);
  return table.errors.filter((line) => !asked.includes(line));
}

interface ListProps {
  table: Table;
  column?: number;
  labels: Record<string, string>;
  /** The meaning that the simulator has found, or its description if the list has no word for it. */
  found: string;
}

function MeaningList({ table, column, labels, found }: ListProps) {
  const decided = decisionAbout(table, column);
  const first = decided === undefined ? !(found in labels) && found : 'Automatic';
  return (
    <select
      value={decided?.meaning ?? (found in labels ? found : '')}
      onChange={({ currentTarget: { value } }) => {
        if (value !== '') decide(decisionOfList(table, column, value, labels[value] ?? ''));
        else if (decided !== undefined) withdraw(decided);
      }}
    >
      {first !== false && <option value="">{first}</option>}
      {Object.entries(labels).map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}

function Lists({ table }: { table: Table }) {
  const { element, ignored, columns } = table;
  const kind = element !== null ? ELEMENTS[element].kind : ignored !== null ? 'nothing' : 'Not understood';
  return (
    <div class="columns">
      <label class="field">
        <b>The rows are</b>
        <MeaningList table={table} labels={KINDS} found={kind} />
      </label>
      {columns.map(
        ({ header, example, used, meaning }, at) =>
          (header !== '' || example !== '') && (
            <label key={at} class="field">
              <span>
                {header || `Column ${at + 1}`} <span class="hint example">{example}</span>
              </span>
              <MeaningList
                table={table}
                column={at}
                labels={MEANINGS}
                found={meaning ?? (used ? 'Another setting' : 'nothing')}
              />
            </label>
          ),
      )}
    </div>
  );
}

/** A whole file has its button in its heading. */
function ErrorLine({ line }: { line: string }) {
  const question = questionsAbout('error').find(({ text }) => text === line);
  const answers = question?.answers.filter(({ removesFile }) => !removesFile) ?? [];
  return (
    <>
      <p class="error">{inPageWords(line)}</p>
      {question !== undefined && answers.length > 0 && (
        <AnswerButtons question={question} answers={answers} />
      )}
    </>
  );
}

function sheetName({ name, file }: Table): string {
  return name.slice(file.length).replace(/^\[(.*)\]$/, '$1');
}

function summary(table: Table): string {
  const { element, ignored, rows, columns } = table;
  const sheet = table.name === table.file ? '' : `${sheetName(table)}: `;
  if (decisionAbout(table)?.meaning === 'nothing') return `${sheet}Left out`;
  if (element === null) return sheet + (ignored === null ? 'Not read' : `Left out: ${ignored}`);
  const unused = columns.filter(({ header, used }) => header !== '' && !used).map(({ header }) => header);
  const rest = unused.length > 3 ? `${unused.length} columns` : unused.join(', ');
  return `${sheet}${rows} ${ELEMENTS[element].noun}${rows === 1 ? '' : 's'}${rest && `. Not used: ${rest}`}`;
}

/** Whether a change in its lists may settle the error. That can also be one that names no table. */
function needsLists(table: Table): boolean {
  const hasMachines = tables.value.some(({ element }) => element === 'VM');
  const isBlamed = tables.value.some(({ errors }) => errors.length > 0);
  const isNotUnderstood = table.element === null && errorsOf(table).length > 0;
  return isNotUnderstood || (isUnsettled.value && !hasMachines && !isBlamed);
}

function TableReading({ table }: { table: Table }) {
  const errors = errorsOf(table);
  const isUnreadable = table.columns.length === 0 && errors.length > 0;
  return (
    <div class="table">
      {errors.map((line) => (
        <ErrorLine key={line} line={line} />
      ))}
      {!isUnreadable && (
        <details open={needsLists(table)}>
          <summary>{summary(table)}</summary>
          <Lists table={table} />
        </details>
      )}
    </div>
  );
}

function FileReading({ file }: { file: File }) {
  const own = tables.value.filter((table) => table.file === file.name);
  // An RVTools workbook has two dozen sheets about other things.
  const others = own.filter(
    (table) =>
      table.name !== file.name &&
      table.columns.length + table.errors.length === 0 &&
      decisionAbout(table) === undefined,
  );
  const list = (items: Table[]) => items.map((table) => <TableReading key={table.name} table={table} />);
  return (
    <li aria-label={file.name}>
      <div class="heading">
        <span>
          <b>{file.name}</b>{' '}
          <span class="hint">
            {isUnsettled.value && `last changed ${lastChanged(file)} `}
            {replacements.has(file) && '(replaces the earlier file of this name)'}
          </span>
        </span>
        <button
          type="button"
          class={own.some((table) => errorsOf(table).length > 0) ? '' : 'link'}
          aria-label={`Remove ${file.name}`}
          onClick={() => {
            removeFile(file);
          }}
        >
          Remove
        </button>
      </div>
      {list(own.filter((table) => !others.includes(table)))}
      {others.length > 0 && (
        <details>
          <summary>Other sheets ({others.length})</summary>
          {list(others)}
        </details>
      )}
    </li>
  );
}

export function Reading() {
  return (
    <section class="reading">
      <div class="heading">
        <h2>What was read</h2>
        <ChooseFiles label="Add files" />
      </div>
      <ul class="files">
        {files.value.map((file) => (
          <FileReading key={file.name} file={file} />
        ))}
      </ul>
    </section>
  );
}
