// The data of the study, and what its charts and tables share.
/* exported study, hasManyTrials, sensitivity, WIDTH, axis, legendTitle, band, ordinal, draw, fillTable */

/** @type {(selector: string, parent?: ParentNode) => HTMLElement} */
function element(selector, parent = document) {
  const found = parent.querySelector(selector);
  if (!(found instanceof HTMLElement)) throw new Error(`page.html has no ${selector}`);
  return found;
}

/** @param {string} id */
const byId = (id) => element(`#${id}`);
/** @type {Study} */
const study = { arms: [], outages: [], losses: [], ...JSON.parse(byId('study').textContent) };
const sensitivity = study.answer.filter((line) => line.startsWith('Sensitivity: '))
  .map((line) => line.replace(/^Sensitivity: (.)/, (_, first) => first.toUpperCase()));

const hasManyTrials = study.random || study.trials > 1;

// On a phone, the charts are drawn narrower, because scaling would make their text too small.
const isNarrow = document.documentElement.clientWidth < 600;
const WIDTH = isNarrow ? 220 : 560;

/** @type {(scale: string, orient: string, title?: string | null, more?: object) => object} */
const axis = (scale, orient, title, more) => ({
  scale, orient, title, titleFontWeight: 'normal', labelLimit: isNarrow ? 150 : 320, ...more,
});
const legendTitle = { orient: 'top', direction: isNarrow ? 'vertical' : 'horizontal', title: null, labelLimit: 260 };
/** @type {(name: string, values: string[], height: number) => object} */
const band = (name, values, height) => ({
  name, type: 'band', domain: values, range: [0, values.length * height], padding: 0.25,
});
/** @type {(name: string, domain: string[], range: unknown[]) => object} */
const ordinal = (name, domain, range) => ({ name, type: 'ordinal', domain, range });

/** @type {(id: string, title: string, note: string, spec: object) => Promise<unknown>} */
function draw(id, title, note, spec) {
  const section = byId(id);
  section.hidden = false;
  element('b', section).textContent = title;
  element('span', section).textContent = note;
  const view = new vega.View(vega.parse({
    $schema: 'https://vega.github.io/schema/vega/v5.json',
    width: WIDTH, padding: 4, autosize: 'pad',
    config: { axis: { grid: false }, style: { 'guide-label': { fontSize: 12 }, 'guide-title': { fontSize: 12 } } },
    ...spec,
  }), { renderer: 'svg', container: element('.picture', section) });
  view.description(title);
  return view.runAsync();
}

/** @type {(id: string, rows: (string | number)[][]) => void} */
function fillTable(id, rows) {
  const section = byId(id);
  section.hidden = false;
  for (const [i, row] of rows.entries()) {
    const line = /** @type {HTMLTableElement} */ (element('table', section)).insertRow();
    for (const cell of row) {
      const made = document.createElement(i === 0 ? 'th' : 'td');
      made.textContent = String(cell);
      line.append(made);
    }
  }
}
