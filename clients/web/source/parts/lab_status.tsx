// One line that says whether the lab is solved, or what keeps it unsolved. The checks can be scrolled away.
import type { JSX } from 'preact';
import type { LabState } from '../snapshot.ts';
import { isExam } from '../state/exam.ts';
import { Icon } from './icon.tsx';

interface Standing {
  tone: 'good' | 'bad' | 'warning' | 'open';
  text: string;
}

function standingOf({ solved, checks }: LabState): Standing {
  if (solved) return { tone: 'good', text: 'Lab solved' };
  const broken = checks.filter((check) => check.kind === 'limit' && !check.met);
  if (broken[0] !== undefined) {
    const limit = `"${broken[0].text}"`;
    const news =
      broken.length === 1
        ? `The limit ${limit} is broken`
        : `${broken.length} limits are broken, such as ${limit}`;
    return { tone: 'bad', text: `${news}. Undo or restart.` };
  }
  const goals = checks.filter((check) => check.kind === 'goal' && !check.metAtStart);
  const reached = goals.filter((check) => check.met).length;
  const condition = checks.find((check) => !check.met);
  if (reached === goals.length && condition !== undefined)
    return { tone: 'warning', text: `Not solved yet. This must still hold: ${condition.text}.` };
  return { tone: 'open', text: `Not solved yet: ${reached} of ${goals.length} goals reached.` };
}

/** The page of an examination does not check the work. */
export function LabStatus({ lab }: { lab: LabState }): JSX.Element | null {
  if (isExam) return null;
  const { tone, text } = standingOf(lab);
  return (
    <p role="status" class={`lab-status lab-${tone}`}>
      {tone !== 'open' && <Icon name={tone} />}
      {text}
    </p>
  );
}
