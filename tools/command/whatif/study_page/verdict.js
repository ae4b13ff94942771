// The report of a built-in question.  All texts and numbers come from sim/whatif/verdict.h.
/* exported showVerdict */

// Okabe and Ito's colours, which the colour-blind can tell apart.
const chartColours = {
  blue: '#0072B2', light: '#56B4E9', red: '#D55E00', grey: '#CCCCCC', green: '#009E73', orange: '#E69F00',
};

/** @type {(parent: HTMLElement, tag: string, text: string) => void} */
function appendText(parent, tag, text) {
  const made = document.createElement(tag);
  made.textContent = text;
  parent.append(made);
  parent.hidden = false;
}

/** @param {Chart} chart */
function specificationOf(chart) {
  const rows = [...new Set(chart.marks.map((mark) => mark.row))];
  /** @param {Mark['type']} type */
  const marksOf = (type) => chart.marks.filter((mark) => mark.type === type);
  /** @param {Mark[]} marks */
  const endOf = (marks) => marks.reduce((most, mark) => Math.max(most, mark.to), 0);
  const series = new Map(marksOf('bar').map((bar) => [bar.text, chartColours[bar.colour]]));
  const labels = marksOf('label').map((label) => ({
    ...label, to: endOf(chart.marks.filter((mark) => mark.row === label.row)),
  }));
  const height = rows.length > 24 ? 14 : rows.length > 8 ? 18 : 26;
  const span = { x: { scale: 'x', field: 'from' }, x2: { scale: 'x', field: 'to' } };
  const middle = { y: { scale: 'y', field: 'row', band: 0.5 } };
  const whole = chart.axis === 'VMs' ? { tickMinStep: 1, format: 'd' } : {};
  return {
    height: rows.length * height,
    data: [{ name: 'bars', values: marksOf('bar') }, { name: 'ranges', values: marksOf('range') },
      { name: 'labels', values: labels }],
    scales: [
      band('y', rows, height),
      { name: 'x', domain: [0, endOf(chart.marks) || 1], range: 'width', nice: true },
      ordinal('colour', [...series.keys()], [...series.values()]),
    ],
    axes: [axis('x', 'bottom', chart.axis, { grid: true, gridOpacity: 0.5, tickCount: 8, ...whole }), axis('y', 'left')],
    legends: series.size > 1 ? [{ fill: 'colour', symbolType: 'square', ...legendTitle }] : [],
    marks: [{
      type: 'rect', from: { data: 'bars' },
      encode: { enter: {
        ...span, y: { scale: 'y', field: 'row' }, height: { scale: 'y', band: 1 }, fill: { scale: 'colour', field: 'text' },
      } },
    }, {
      type: 'rule', from: { data: 'ranges' },
      encode: { enter: { ...span, ...middle, stroke: { value: '#000000' }, strokeWidth: { value: 2 } } },
    }, {
      type: 'text', from: { data: 'labels' },
      encode: { enter: {
        x: { scale: 'x', field: 'to', offset: 5 }, ...middle,
        baseline: { value: 'middle' }, fontSize: { value: 11 }, text: { field: 'text' },
      } },
    }],
  };
}

/** @type {(chart: Chart, index: number) => () => Promise<unknown>} */
function prepareChart(chart, index) {
  return () => {
    const section = /** @type {HTMLElement} */ (byId('arms').cloneNode(true));
    section.id = `chart${index}`;
    byId(index === 0 ? 'numbers' : 'notes').before(section);
    return draw(section.id, chart.title, chart.note, specificationOf(chart));
  };
}

// Fills the page, and returns the functions that draw its charts.
/** @param {Verdict} verdict */
function showVerdict(verdict) {
  document.title = verdict.question;
  appendText(byId('question'), 'h1', verdict.question);
  appendText(byId('question'), 'p', verdict.cluster);
  byId('sentence').textContent = verdict.headline;
  byId('sentence').className = verdict.negative ? 'verdict negative' : 'verdict';
  for (const warning of verdict.warnings) appendText(byId('advice'), 'p', warning);
  for (const advice of verdict.advice) {
    appendText(byId('advice'), 'p', advice.text);
    if (advice.commands.length > 0) appendText(byId('advice'), 'pre', advice.commands.join('\n'));
  }
  if (verdict.table.length > 1) fillTable('numbers', verdict.table);
  for (const note of [...verdict.notes, ...sensitivity]) appendText(byId('notes'), 'p', note);
  byId('answer').before(byId('trials'));
  return verdict.charts.map(prepareChart);
}
