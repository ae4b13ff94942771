// The simulator's questions about the lists, with a button for each answer.
import { decisionOfButton } from './decisions.ts';
import { lastChanged } from './inputs.tsx';
import type { ListAnswer, ListQuestion } from './job.ts';
import { decide, files, listQuestions, removeFile, tables } from './plan.ts';

/** With more remarks than these, the report would begin below the screen. */
const REMARKS_SHOWN = 3;

export function questionsAbout(...topics: ListQuestion['topic'][]): ListQuestion[] {
  return listQuestions.value.filter(({ topic }) => topics.includes(topic));
}

/** A host can be in doubt, and have a quoted note too. It is asked about once, with both reasons. */
function askTheSame(one: ListQuestion, other: ListQuestion): boolean {
  return one.answers[0]?.value === other.answers[0]?.value;
}

function fileOf(answer: ListAnswer): File | undefined {
  return files.value.find(({ name }) => name === answer.file);
}

function AnswerButton({ question, answer }: { question: ListQuestion; answer: ListAnswer }) {
  const file = fileOf(answer);
  return (
    <button
      type="button"
      onClick={() => {
        if (answer.removesFile && file !== undefined) removeFile(file);
        else decide(decisionOfButton(question, answer, tables.value));
      }}
    >
      {answer.label}
    </button>
  );
}

/** What tells last year's file from this year's. */
function detailOf(answer: ListAnswer): string {
  const file = answer.removesFile ? fileOf(answer) : undefined;
  return file === undefined ? answer.detail : `Last changed ${lastChanged(file)}. ${answer.detail}`;
}

interface ButtonsProps {
  question: ListQuestion;
  answers?: ListAnswer[];
}

export function AnswerButtons({ question, answers = question.answers }: ButtonsProps) {
  const hasDetails = question.topic === 'overlap';
  return (
    <div class={hasDetails ? 'answers detailed' : 'answers'} role="group" aria-label={question.text}>
      {answers.map((answer) => (
        <div key={answer.value}>
          <AnswerButton question={question} answer={answer} />
          {hasDetails && <span>{detailOf(answer)}</span>}
        </div>
      ))}
    </div>
  );
}

/** Asks only the first, because its answer may settle the others. */
export function FirstQuestion({ questions }: { questions: ListQuestion[] }) {
  const [question] = questions;
  if (question === undefined) return null;
  const reasons = [question, ...questionsAbout('remark').filter((remark) => askTheSame(remark, question))];
  return (
    <section key={question.text} class="notice question" aria-label="Question about the files">
      <div role="alert">
        <h2>{question.title}</h2>
        {reasons.map(({ text }) => (
          <p key={text}>{text}.</p>
        ))}
      </div>
      <AnswerButtons question={question} />
      {questions.length > 1 && <p class="hint">More questions may follow.</p>}
    </section>
  );
}

/** The verdict stands without an answer to these, so none of them may hide another. */
export function Remarks() {
  const doubts = questionsAbout('host');
  const remarks = questionsAbout('remark').filter(
    (remark) => !doubts.some((doubt) => askTheSame(remark, doubt)),
  );
  if (remarks.length === 0) return null;
  return (
    <details class="notice remarks" open={remarks.length <= REMARKS_SHOWN}>
      <summary>Cautions that you can settle ({remarks.length})</summary>
      {remarks.map((remark) => (
        <div key={remark.text}>
          <p>
            <b>{remark.title}</b> {remark.text}.
          </p>
          <AnswerButtons question={remark} />
        </div>
      ))}
    </details>
  );
}
