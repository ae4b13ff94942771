// Fills the page.

function showSubject() {
  document.title = `${study.input}: ${document.title}`;
  byId('question').textContent = study.question;
  byId('input').textContent = `What-if study of ${study.input}`;
}

function showIncomplete() {
  const failed = study.failed_trials;
  if (failed.length === 0 && study.arms.every((arm) => arm.completed_trials === study.trials)) return;
  byId('incomplete').hidden = false;
  byId('incomplete').textContent = 'The study is incomplete: the results cover only the completed trials.'
    + (failed.length > 0 ? ` Failed trials: ${failed.length}, all listed in failed-trials.csv.` : '');
  if (failed.length === 0) return;
  fillTable('failed', [['arm', 'reason', 'options to replay it'], ...failed.slice(0, 20).map((row) => [
    row.lost_host ? `${row.arm}, crash of ${row.lost_host}` : row.arm, row.reason,
    `--seed ${study.seed} --replay ${row.trial}`])]);
}

function showTrials() {
  const parts = [`study ${study.study}`, `wsfcsim ${study.wsfcsim}`];
  if (hasManyTrials) parts.unshift(`${study.trials} trials per arm`, `seed ${study.seed}`);
  byId('trials').textContent = `${parts.join(', ')}.`.replace(/^s/, 'S')
    + (hasManyTrials ? ' Ranges are two-sided 95 % confidence intervals.' : '');
  if (study.random && study.arms.every((arm) => arm.crashes === 0)) {
    byId('incomplete').hidden = false;
    byId('incomplete').append(' No host crashed in any trial, so the results do not show the effect of host failures.');
  }
}

/** @type {(id: string, tag: string, text: string) => void} */
function append(id, tag, text) {
  byId(id).hidden = false;
  byId(id).appendChild(document.createElement(tag)).textContent = text;
}

// The first screen must keep room for the table.
const WARNINGS_SHOWN = 3;

function showWarnings() {
  for (const [i, warning] of study.warnings.entries()) {
    append(i < WARNINGS_SHOWN ? 'warnings' : 'more-warnings', 'p', `Warning: ${warning}`);
  }
  element('summary', byId('more-warnings')).textContent = `Further warnings: ${study.warnings.length - WARNINGS_SHOWN}`;
  addEventListener('beforeprint', () => byId('more-warnings').setAttribute('open', ''));
}

// The arms that end worst come first, because their stories explain the verdict.
function showReasons() {
  for (const note of [...study.notes, ...sensitivity]) append('notes', 'p', note);
  const told = study.arms.filter((arm) => arm.story?.length || arm.migration_reasons?.length);
  for (const arm of told.sort((a, b) => b.unplaced - a.unplaced || b.longest_hours - a.longest_hours)) {
    if (study.arms.length > 1) append('stories', 'h3', `With "${arm.label}"`);
    for (const reason of arm.migration_reasons ?? []) append('stories', 'p', reason);
    for (const line of arm.story ?? []) append('stories', 'pre', line);
  }
}

showSubject();
const charts = showStudy();
showWarnings();
showReasons();
showIncomplete();
showTrials();
if (study.assumptions.length > 0) {
  fillTable('assumptions', [['assumption', 'value', 'source'],
    ...study.assumptions.map((row) => [row.what, row.value, row.source])]);
}
element('pre', byId('answer')).textContent = study.answer.join('\n');

if (vegaModules === null) {
  byId('without-pictures').hidden = false;
} else {
  Promise.all(charts.map((drawChart) => drawChart()))
    .then(() => { document.body.dataset.drawn = 'all'; });
}
