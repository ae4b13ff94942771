// The questions about values that the files lack, and the planner's answers.
import { decisions } from './decisions.ts';
import { completed } from './fields.ts';
import { answer, answers, failure, hasOption, standing, tables, withdraw } from './plan.ts';
import { describeOption, inPageWords } from './wording.ts';

const QUESTIONS: Record<string, { title: string; why: string; label: string; example: string }> = {
  '--host-memory': {
    title: 'How much memory does a host have?',
    why: 'The files do not say. Enter it, or add a list of the hosts with their memory.',
    label: 'Memory of a host',
    example: '512 GB',
  },
  '--host-processors': {
    title: 'How many logical processors does a host have?',
    why: 'The files do not say, and the limit on virtual processors needs it.',
    label: 'Logical processors of a host',
    example: '64',
  },
};

const MEMORY_MEANINGS = {
  '--todays-memory': 'Today’s hosts have this much. Judge the cluster as it is.',
  '--host-memory': 'I will buy such hosts. Find out how many are needed.',
};

/** A question that is asked again offers the last value. */
const lastValues = new Map<string, string>();

function hasRefusedAnswer(): boolean {
  return answers.value.some(([option]) => option === failure.value?.option);
}

/** The option whose value the files lack, or whose answer was refused. */
export function openQuestion(): string | undefined {
  const needed = hasRefusedAnswer()
    ? failure.value?.option?.replace('--todays-memory', '--host-memory')
    : standing.value?.needs;
  return needed !== undefined && needed in QUESTIONS ? needed : undefined;
}

/** Otherwise nothing tells how many hosts there are today, and the size can only be that of new ones. */
function knowsTodaysHosts(): boolean {
  return tables.value.some(
    ({ element, columns }) =>
      element === 'host' || (!hasOption('--place') && columns.some(({ meaning }) => meaning === 'host')),
  );
}

function Meanings() {
  if (!knowsTodaysHosts()) return <p>The report finds out how many such hosts are needed.</p>;
  return (
    <fieldset>
      <legend>Which hosts do you mean?</legend>
      {Object.entries(MEMORY_MEANINGS).map(([option, text]) => (
        <label key={option} class="choice">
          <input type="radio" name="option" value={option} required />
          {text}
        </label>
      ))}
    </fieldset>
  );
}

export function Question({ option }: { option: string }) {
  const { title, why, label = '', example = '' } = QUESTIONS[option] ?? {};
  return (
    <form
      class="notice question"
      aria-label={title}
      onSubmit={(event) => {
        event.preventDefault();
        const typed = new FormData(event.currentTarget);
        const value = completed({ option, label, example }, typed.get('value') as string);
        lastValues.set(option, value);
        answer((typed.get('option') as string | null) ?? option, value);
      }}
    >
      <h2>{title}</h2>
      <p>{why}</p>
      {option === '--host-memory' && <Meanings />}
      <label>
        {label}{' '}
        <input
          name="value"
          defaultValue={lastValues.get(option)}
          placeholder={`e.g. ${example}`}
          autocomplete="off"
          required
        />
      </label>
      <button type="submit" class="main">
        Make the report
      </button>
      {hasRefusedAnswer() && (
        <p id="failure" role="alert">
          {inPageWords(failure.value?.text ?? '')}
        </p>
      )}
    </form>
  );
}

function GivenAnswer({ description, change }: { description: string; change: () => void }) {
  return (
    <div class="heading given">
      <span>{description}</span>
      <button type="button" class="link" aria-label={`Change ${description}`} onClick={change}>
        Change
      </button>
    </div>
  );
}

export function Answers() {
  const values = hasRefusedAnswer() ? [] : answers.value;
  if (values.length + decisions.value.length === 0) return null;
  return (
    <section>
      <h2>Not in the files</h2>
      {decisions.value.map((decision) => (
        <GivenAnswer
          key={`${decision.subject}=${decision.meaning}`}
          description={decision.description}
          change={() => {
            withdraw(decision);
          }}
        />
      ))}
      {values.map((given) => (
        <GivenAnswer
          key={given[0]}
          description={describeOption(given)}
          change={() => {
            answer(given[0]);
          }}
        />
      ))}
    </section>
  );
}
