// The report of a study without a built-in question: `study` is summary.json with its outages.
/* exported showStudy */

// Okabe and Ito's colours are told apart by the colour-blind; dashes and shapes help on paper.
const colours = ['#0072B2', '#D55E00', '#009E73', '#CC79A7', '#E69F00', '#56B4E9', '#000000'];
const causes = { failure: '#0072B2', 'not enough memory': '#D55E00', blackout: '#56B4E9', planned: '#999999' };

// The data has stable identifiers; the page shows labels instead.
const armLabels = new Map(study.arms.map((arm) => [arm.name, arm.label]));
for (const arm of study.arms) arm.name = arm.label;
for (const row of [...study.outages, ...study.losses, ...study.guesses, ...study.failed_trials, study.worst_trial]) {
  if (row !== undefined) row.arm = armLabels.get(row.arm) ?? row.arm;
}
for (const outage of study.outages) {
  if (outage.cause === 'no room') outage.cause = 'not enough memory';
}

const armNames = study.arms.map((arm) => arm.name);

// --- formatting durations ---

/** @type {[name: string, hours: number, usedFromHours: number][]} */
const units = [['d', 24, 72], ['h', 1, 3], ['min', 1 / 60, 1 / 6], ['s', 1 / 3600, 1 / 3600], ['ms', 1 / 3600000, 0]];

/** @param {number} hours */
function duration(hours) {
  const { name, size } = unitFor(hours);
  return `${+(hours / size).toPrecision(3)} ${name}`;
}

// The unit in which the longest of them reads well.
/** @param {number} longest */
function unitFor(longest) {
  const [name, size] = units.find(([, , from]) => longest >= from) ?? units[units.length - 1];
  return { name, size };
}

// --- kinds of chart ---

// A dot plot with confidence intervals.
/** @type {(rows: {arm: string}[], labels: string[], title: string, format: string, more?: object) => object} */
function dots(rows, labels, title, format, more = {}) {
  const names = [...new Set(rows.map((row) => row.arm))];
  return {
    height: labels.length * 24,
    data: [{ name: 'rows', values: rows }],
    scales: [
      band('y', labels, 24),
      { name: 'x', domain: { data: 'rows', fields: ['low', 'value', 'high'] }, range: 'width', zero: true, nice: true },
      ordinal('colour', names, colours),
      ordinal('shape', names, ['circle', 'diamond', 'square', 'triangle-up', 'cross']),
    ],
    axes: [axis('x', 'bottom', title, { format, grid: true, gridOpacity: 0.5 }), axis('y', 'left')],
    marks: [
      {
        type: 'rule', from: { data: 'rows' },
        encode: { enter: {
          x: { scale: 'x', field: 'low' }, x2: { scale: 'x', field: 'high' },
          y: { scale: 'y', field: 'label', band: 0.5, offset: { field: 'offset' } },
          stroke: { scale: 'colour', field: 'arm' }, strokeWidth: { value: 2 },
        } },
      },
      {
        type: 'symbol', from: { data: 'rows' },
        encode: { enter: {
          x: { scale: 'x', field: 'value' },
          y: { scale: 'y', field: 'label', band: 0.5, offset: { field: 'offset' } },
          fill: { scale: 'colour', field: 'arm' }, shape: { scale: 'shape', field: 'arm' }, size: { value: 70 },
        } },
      },
    ],
    ...more,
  };
}

/** @type {(estimate: Estimate, unit: number) => {value: number, low: number, high: number}} */
const interval = (estimate, unit) => ({
  value: estimate.value * unit,
  low: (estimate.low ?? estimate.value) * unit,
  high: (estimate.high ?? estimate.value) * unit,
});

// Bars of counted outages, a row each, with colours by `by`.
/** @type {(rows: object[], labels: string[], title: string, by: string, range: Record<string, string>,
 *   more?: {marks?: object[]}) => object} */
function bars(rows, labels, title, by, range, more = {}) {
  return {
    height: labels.length * 18,
    data: [{
      name: 'rows', values: rows,
      transform: [{ type: 'stack', groupby: ['label'], field: 'count', sort: { field: by } }],
    }],
    scales: [
      band('y', labels, 18),
      { name: 'x', domain: { data: 'rows', field: 'y1' }, range: 'width', zero: true, nice: true },
      ordinal('colour', Object.keys(range), Object.values(range)),
    ],
    axes: [axis('x', 'bottom', title, { tickMinStep: 1, format: 'd', grid: true, gridOpacity: 0.5 }), axis('y', 'left')],
    legends: [{ fill: 'colour', ...legendTitle }],
    marks: [{
      type: 'rect', from: { data: 'rows' },
      encode: { enter: {
        x: { scale: 'x', field: 'y0' }, x2: { scale: 'x', field: 'y1' },
        y: { scale: 'y', field: 'label' }, height: { scale: 'y', band: 1 },
        fill: { scale: 'colour', field: by },
      } },
    }, ...(more.marks ?? [])],
  };
}

/** @type {<Row>(rows: Row[], key: (row: Row) => string) => (Row & {count: number})[]} */
function count(rows, key) {
  const sums = new Map();
  for (const row of rows) {
    const found = sums.get(key(row)) ?? { ...row, count: 0 };
    found.count += 1;
    sums.set(key(row), found);
  }
  return [...sums.values()];
}

// --- the five pictures ---

const above = duration(study.outages_above_hours);
const machines = study.outages
  .filter((outage) => outage.kind === 'machine' && (outage.cause !== 'blackout' || outage.is_long));
const blackouts = study.outages.filter((outage) => outage.cause === 'blackout');

/** @type {(outages: Outage[], arm: Arm) => number[]} */
const durationsOf = (outages, arm) => outages.filter((outage) => outage.arm === arm.name)
  .map((outage) => outage.until - outage.since);

/** @param {number[]} values */
const longestOf = (values) => (values.length === 0 ? '-' : duration(values.reduce((a, b) => Math.max(a, b))));

function drawArms() {
  if (study.random) {
    const rows = study.arms.map((arm) => ({
      arm: arm.name, label: arm.name, offset: 0, ...interval(arm.measures.outages, 100),
    }));
    return draw('arms', `Trials with a VM outage longer than ${above}`, 'Lines show 95 % confidence intervals.',
      dots(rows, armNames, '% of the trials', '.3~g'));
  }
  const rows = count(machines.map(({ arm, cause }) => ({ label: arm, cause })), (row) => row.label + row.cause);
  if (rows.length === 0) return undefined;
  const shown = Object.entries(causes).filter(([cause]) => rows.some((row) => row.cause === cause));
  return draw('arms', 'VM outages', 'By cause. Blackouts of up to 2 s are not counted.',
    bars(rows, armNames, 'outages', 'cause', Object.fromEntries(shown)));
}

// A panel for each arm whose losses differ from those of the first arm.
function drawLosses() {
  const down = study.losses.filter((outage) => outage.kind === 'machine' && outage.cause !== 'blackout');
  /** @param {string} arm */
  const of = (arm) => down.filter((outage) => outage.arm === arm);
  /** @param {string} arm */
  const seen = (arm) => JSON.stringify(of(arm).map(({ lost, name, lasting }) => [lost, name, lasting]).sort());
  const arms = armNames.filter((arm, i) => i === 0 || (of(arm).length > 0 && seen(arm) !== seen(armNames[0])));
  const hosts = [...new Set(study.losses.map((outage) => outage.lost))];
  if (down.length === 0) return undefined;
  const ends = { 'fail over': '#0072B2', 'stay down': '#D55E00' };
  const most = Math.max(...arms.flatMap((arm) => hosts.map((host) => of(arm).filter((row) => row.lost === host).length)));
  const width = (WIDTH - 30 * (arms.length - 1)) / arms.length;
  /** @type {(arm: string, i: number) => object} */
  const panel = (arm, i) => {
    const left = hosts.map((host) => of(arm).filter((row) => row.lost === host)).map((rows) => ({
      label: rows[0]?.lost, count: rows.length, names: rows.filter((row) => row.lasting).map((row) => row.name),
    })).filter((row) => row.names.length > 0).map((row) => ({
      ...row, text: row.names.slice(0, 2).join(', ') + (row.names.length > 2 ? ` and ${row.names.length - 2} more` : ''),
    }));
    return {
      type: 'group', title: arms.length > 1 ? { text: arm, fontWeight: 'normal', fontSize: 12, offset: 4 } : undefined,
      encode: { enter: { width: { value: width }, height: { value: hosts.length * 16 } } },
      data: [{
        name: 'rows', values: count(of(arm).map((outage) => ({
          label: outage.lost, end: outage.lasting ? 'stay down' : 'fail over',
        })), (row) => row.label + row.end),
        transform: [{ type: 'stack', groupby: ['label'], field: 'count', sort: { field: 'end', order: 'descending' } }],
      }, { name: 'left', values: left }],
      axes: [
        axis('x', 'bottom', 'affected VMs', { tickMinStep: 1, tickCount: 5, format: 'd', grid: true, gridOpacity: 0.5 }),
        axis('y', 'left', null, { labels: i === 0, ticks: i === 0 }),
      ],
      marks: [{
        type: 'rect', from: { data: 'rows' },
        encode: { enter: {
          x: { scale: 'x', field: 'y0' }, x2: { scale: 'x', field: 'y1' },
          y: { scale: 'y', field: 'label' }, height: { scale: 'y', band: 1 }, fill: { scale: 'colour', field: 'end' },
        } },
      }, {
        type: 'text', from: { data: 'left' },
        encode: { enter: {
          x: { scale: 'x', field: 'count', offset: 4 }, y: { scale: 'y', field: 'label', band: 0.5 },
          baseline: { value: 'middle' }, fontSize: { value: 10 }, text: { field: 'text' },
        } },
      }],
    };
  };
  const back = down.filter((outage) => !outage.lasting).map((outage) => outage.until - outage.since);
  return draw('losses', 'VMs affected by a crash of each host',
    (study.random && arms.length < armNames.length ? `With ${arms.join(' and ')}. ` : '')
    + (back.length > 0 ? `VMs that fail over are down for up to ${duration(Math.max(...back))}.` : ''), {
      scales: [
        band('y', hosts, 16), { name: 'x', domain: [0, most * 1.15], range: [0, width] },
        ordinal('colour', Object.keys(ends), Object.values(ends)),
      ],
      legends: [{ fill: 'colour', ...legendTitle }],
      layout: { columns: arms.length, padding: 30, bounds: 'flush' },
      marks: arms.map(panel),
    });
}

/** @param {number[]} values */
const percentiles = (values) => {
  const sorted = [...values].sort((a, b) => a - b);
  const rank = (/** @type {number} */ share) => Math.max(1, Math.ceil(share * sorted.length / 100));
  return sorted.length === 0 ? [] : Array.from({ length: 101 }, (_, share) => sorted[rank(share) - 1]);
};

function drawCurves() {
  const points = study.random
    ? study.arms.flatMap((arm) => arm.downtime_percentiles.map((hours, share) => ({ arm: arm.name, hours, share })))
    : armNames.flatMap((name) => percentiles(machines.filter((outage) => outage.arm === name)
      .map((outage) => outage.until - outage.since)).map((hours, share) => ({ arm: name, hours, share })));
  const longest = Math.max(...points.map((point) => point.hours));
  if (!(longest > 0) || armNames.length > colours.length) return undefined;
  const { name, size } = unitFor(longest);
  const values = points.map((point) => ({ ...point, x: Math.max(point.hours, longest / 10000) / size }));
  const dashes = [[], [7, 3], [2, 2], [7, 3, 2, 3], [12, 3], [1, 3], [4, 1]];
  return draw('curves', study.random ? 'Total VM downtime per trial' : 'Outage durations',
    study.random ? 'Cumulative distribution. A curve further to the left is better.'
      : 'A curve further to the left is better.', {
      height: 190,
      data: [{ name: 'points', values }],
      scales: [
        { name: 'x', type: 'log', domain: { data: 'points', field: 'x' }, range: 'width', nice: true },
        { name: 'y', domain: [0, 100], range: 'height' },
        ordinal('colour', armNames, colours), ordinal('dash', armNames, dashes),
      ],
      axes: [
        axis('x', 'bottom', study.random ? `downtime at most (${name})` : `outage at most (${name})`,
          { format: '~g', tickCount: 6, grid: true, gridOpacity: 0.5, labelOverlap: true }),
        axis('y', 'left', study.random ? '% of the trials' : '% of the outages', { tickCount: 5 }),
      ],
      legends: [{ stroke: 'colour', strokeDash: 'dash', symbolType: 'stroke', symbolStrokeWidth: 2, ...legendTitle }],
      marks: [{
        type: 'group', from: { facet: { name: 'curve', data: 'points', groupby: 'arm' } },
        marks: [{
          type: 'line', from: { data: 'curve' },
          encode: { enter: {
            x: { scale: 'x', field: 'x' }, y: { scale: 'y', field: 'share' }, interpolate: { value: 'step-after' },
            stroke: { scale: 'colour', field: 'arm' }, strokeDash: { scale: 'dash', field: 'arm' },
            strokeWidth: { value: 2 },
          } },
        }],
      }],
    });
}

// Hosts in the order in which they were down, then the machines that were down longest.
function drawWorst() {
  const worst = study.worst_trial;
  const rows = study.outages.filter((outage) => outage.arm === worst.arm);
  if (rows.length === 0) return undefined;
  const sums = new Map();
  for (const row of rows.filter((outage) => outage.kind === 'machine')) {
    sums.set(row.name, (sums.get(row.name) ?? 0) + row.until - row.since);
  }
  const longest = [...sums].sort((a, b) => b[1] - a[1]).slice(0, 10).map(([name]) => name);
  const hosts = [...new Set(rows.filter((outage) => outage.kind === 'host').map((outage) => outage.name))].slice(0, 20);
  const { name, size } = unitFor(worst.lasted_hours);
  const kinds = { 'host without power': '#444444', ...causes };
  const values = rows.filter((row) => (row.kind === 'host' ? hosts : longest).includes(row.name)).map((row) => ({
    label: row.name, from: row.since / size, to: row.until / size,
    what: row.kind === 'host' ? 'host without power' : row.cause,
  }));
  const shown = Object.fromEntries(Object.entries(kinds).filter(([kind]) => values.some((row) => row.what === kind)));
  return draw('worst', study.random ? 'The worst trial' : 'The trial with the most downtime',
    `Trial ${worst.trial} of ${worst.arm}: ${duration(worst.downtime)} of total downtime. The VMs`
    + ` that were down longest are shown below the hosts. To replay it: wsfcsim whatif STUDY ${study.seed === 1 ? '' : `--seed ${study.seed} `}--replay ${worst.trial}`, {
      height: (hosts.length + longest.length) * 15,
      data: [{ name: 'rows', values }],
      scales: [
        band('y', [...hosts, ...longest], 15),
        { name: 'x', domain: [0, worst.lasted_hours / size], range: 'width' },
        ordinal('colour', Object.keys(shown), Object.values(shown)),
      ],
      axes: [axis('x', 'bottom', `time in the trial (${name})`, { grid: true, gridOpacity: 0.5 }),
        axis('y', 'left', null, { labelFontSize: 10 })],
      legends: [{ fill: 'colour', ...legendTitle }],
      marks: [{
        type: 'rect', from: { data: 'rows' },
        encode: { enter: {
          x: { scale: 'x', field: 'from' }, x2: { scale: 'x', field: 'to' },
          y: { scale: 'y', field: 'label' }, height: { scale: 'y', band: 1 },
          fill: { scale: 'colour', field: 'what' },
          stroke: { scale: 'colour', field: 'what' }, strokeWidth: { value: 1.5 }, // short ones are seen, too
        } },
      }],
    });
}

function drawGuesses() {
  if (study.guesses.length === 0) return undefined;
  const share = study.random && ['outages', 'unplaced'].includes(study.headline);
  const asked = study.arms.map((arm) => ({
    guess: 'as assumed', arm: arm.name,
    headline: study.random ? arm.measures[study.headline] : { value: arm.longest_hours, low: null, high: null },
  }));
  const all = [...asked, ...study.guesses.map((row) => ({
    ...row, guess: `${row.times < 1 ? 'half' : 'double'} the ${row.label}`,
  }))];
  const { name, size } = unitFor(Math.max(...all.map((row) => row.headline.high ?? row.headline.value)));
  const apart = Math.min(6, 18 / armNames.length);
  const named = armNames.length <= colours.length; // more arms than colours are drawn alike
  const rows = all.map((row) => ({
    arm: named ? row.arm : '', label: row.guess, offset: apart * (armNames.indexOf(row.arm) - (armNames.length - 1) / 2),
    ...interval(row.headline, share ? 100 : 1 / size),
  }));
  const title = { outages: `trials with a VM outage longer than ${above}`, unplaced: 'trials that end with VMs down',
    downtime: 'mean downtime per trial', longest: 'longest outage, 95th percentile' }[study.headline];
  return draw('guesses', 'Sensitivity to the assumptions', sensitivity.join(' '),
    dots(rows, [...new Set(rows.map((row) => row.label))],
      `${study.random ? title : `longest ${machines.length > 0 ? 'outage' : 'blackout'}`} (${share ? '%' : name})`, '.3~g',
      named && armNames.length > 1 ? { legends: [{ fill: 'colour', shape: 'shape', columns: 4, ...legendTitle }] } : {}));
}

// --- words and tables ---

/** @param {number} value */
const percent = (value) => `${+(100 * value).toFixed(1)} %`;

/** @type {(measure: Estimate, format: (value: number) => string) => string} */
function estimate(measure, format) {
  const range = measure.low === null ? '' : ` (${format(measure.low)} to ${format(measure.high)})`;
  return format(measure.value) + range;
}

const moveColumns = ['longest migration', 'longest drain'];

/** @param {Arm} arm */
const moveTimes = (arm) => [arm.longest_migration_hours, arm.longest_drain_hours]
  .map((hours) => (hours > 0 ? duration(hours) : '-'));

// Puts the reasons for each arm's times into a row of their own below it.
function explainNumbers() {
  const table = /** @type {HTMLTableElement} */ (element('table', byId('numbers')));
  for (const [i, row] of Array.from(table.rows).slice(1).entries()) {
    if (study.arms[i].migration_reasons.length === 0) continue;
    const below = table.insertRow(row.rowIndex + 1);
    row.className = 'explained';
    below.insertCell();
    Object.assign(below.insertCell(),
      { className: 'note', colSpan: row.cells.length - 1, textContent: study.arms[i].migration_reasons.join(' ') });
  }
}

function fillNumbers() {
  if (study.random) {
    fillTable('numbers', [
      ['', `outage above ${above}`, 'mean downtime per trial', 'longest outage, 95th percentile', 'ends with VMs down', 'host crashes',
        ...moveColumns],
      ...study.arms.map((arm) => [arm.name, estimate(arm.measures.outages, percent),
        estimate(arm.measures.downtime, duration), estimate(arm.measures.longest, duration),
        estimate(arm.measures.unplaced, percent), arm.crashes.toFixed(1), ...moveTimes(arm)]),
    ]);
    return;
  }
  fillTable('numbers', [
    ['', 'VM outages', 'longest outage', 'VMs down at the end', 'live migrations', 'failed migrations',
      'longest blackout', 'duration', ...moveColumns],
    ...study.arms.map((arm) => [arm.name, durationsOf(machines, arm).length, longestOf(durationsOf(machines, arm)),
      arm.unplaced, arm.migrations, arm.migrations_failed, longestOf(durationsOf(blackouts, arm)),
      duration(arm.lasted_hours), ...moveTimes(arm)]),
  ]);
}

// Fills the page, and returns the functions that draw its charts.
function showStudy() {
  byId('sentence').textContent = study.conclusion;
  fillNumbers();
  explainNumbers();
  return [drawArms, drawLosses, drawCurves, drawWorst, drawGuesses];
}
