// The report of a study without a built-in question: `study` is summary.json with its outages.
/* exported showStudy */

// Okabe and Ito's colours are told apart by the colour-blind; dashes and shapes help on paper.
const colours = ['#0072B2', '#D55E00', '#009E73', '#CC79A7', '#E69F00', '#56B4E9', '#000000'];
const causes = { failure: '#0072B2', 'not enough memory': '#D55E00', blackout: '#56B4E9', planned: '#999999' };

// The data has stable identifiers; the page shows labels instead.
const armLabels = new Map(study.arms.map((arm) => [arm.name, arm.label]));
for (const arm of study.arms) arm.name = arm.label;
for (const row of [...study.outages, ...study.losses, ...study.failed_trials, study.worst_trial]) {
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
  return hours > 0 ? `${+(hours / size).toPrecision(3)} ${name}` : '0 s';
}

// The unit in which the longest of them reads well.
/** @param {number} longest */
function unitFor(longest) {
  const [name, size] = units.find(([, , from]) => longest >= from) ?? units[units.length - 1];
  return { name, size };
}

// One decimal, unless that would show a small figure as zero.
/** @param {number} value */
const figure = (value) => (value > 0 && value < 0.05 ? value.toPrecision(1) : value.toFixed(1));

/** @param {number} value */
const percent = (value) => `${+figure(100 * value)} %`;

/** @type {(measure: Estimate, format: (value: number) => string) => string} */
function estimate(measure, format) {
  const range = measure.low === null ? '' : `\n(${format(measure.low)} to ${format(measure.high)})`;
  return format(measure.value) + range;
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

// --- the pictures ---

const above = duration(study.outages_above_hours);
const machines = study.outages
  .filter((outage) => outage.kind === 'machine' && (outage.cause !== 'blackout' || outage.is_long));

/** @type {Record<Measure, [title: string, format: (value: number) => string]>} */
const measures = {
  outages: [`Trials with an outage above ${above}`, percent],
  downtime: ['Mean VM downtime per trial', duration],
  longest: ['Longest outage, 95th percentile', duration],
  unplaced: ['Trials that end with VMs down', percent],
};

/** @typedef {[title: string, format: (value: number) => string, of: (arm: Arm) => number]} Column */

/** @type {Column[]} */
const moveColumns = [
  ['Longest drain', duration, (arm) => arm.longest_drain_hours],
  ['Longest live migration', duration, (arm) => arm.longest_migration_hours],
];

// For one trial, in the order in which they decide between the arms.
/** @type {Column[]} */
const decidingColumns = [
  ['VMs down at the end', String, (arm) => arm.unplaced],
  ['Total VM downtime', duration, (arm) => arm.counted_downtime_hours],
  ['Failed migrations', String, (arm) => arm.migrations_failed],
  ...moveColumns,
  ['Duration', duration, (arm) => arm.lasted_hours],
];

// A bar for each arm, with its confidence interval if it has one.
/** @type {(title: string, format: (value: number) => string, of: (arm: Arm) => Estimate) => Promise<unknown>} */
function drawBars(title, format, of) {
  const rows = study.arms.map((arm) => {
    const { value, low, high } = of(arm);
    return { label: arm.name, value, low: low ?? value, high: high ?? value, text: format(value) };
  });
  const middle = { scale: 'y', field: 'label', band: 0.5 };
  /** @type {(type: string, enter: object) => object} */
  const mark = (type, enter) => ({ type, from: { data: 'rows' }, encode: { enter } });
  return draw('arms', title, rows.some((row) => row.low < row.high) ? 'Lines show 95 % confidence intervals.' : '', {
    height: rows.length * 26,
    data: [{ name: 'rows', values: rows }],
    scales: [band('y', armNames, 26), { name: 'x', domain: { data: 'rows', field: 'high' }, range: [0, WIDTH - 50] }],
    axes: [axis('y', 'left', null, { ticks: false, labelPadding: 6 })],
    marks: [
      mark('rect', {
        x: { value: 0 }, x2: { scale: 'x', field: 'value' },
        y: { scale: 'y', field: 'label' }, height: { scale: 'y', band: 1 }, fill: { value: '#56B4E9' },
      }),
      mark('rule', { x: { scale: 'x', field: 'low' }, x2: { scale: 'x', field: 'high' }, y: middle }),
      mark('text', {
        x: { scale: 'x', field: 'high', offset: 6 }, y: middle,
        baseline: { value: 'middle' }, fontSize: { value: 12 }, text: { field: 'text' },
      }),
    ],
  });
}

// The first chart shows what has decided.  Bars of the same length would say nothing.
function drawArms() {
  /** @param {Column} column */
  const differs = ([, show, of]) => new Set(study.arms.map((arm) => show(of(arm)))).size > 1;
  /** @param {Arm} arm */
  const measured = (arm) => arm.measures[study.lead.measure];
  const [title, format] = measures[study.lead.measure];
  if (hasManyTrials && differs([title, format, (arm) => measured(arm).value])) return drawBars(title, format, measured);
  const column = (hasManyTrials ? moveColumns : decidingColumns).find(differs);
  return column && drawBars(column[0], column[1], (arm) => ({ value: column[2](arm), low: null, high: null }));
}

// A panel for each arm whose losses differ from those of the first arm.  It says nothing if all VMs fail over.
function drawLosses() {
  const down = study.losses.filter((outage) => outage.kind === 'machine' && outage.cause !== 'blackout');
  /** @param {string} arm */
  const of = (arm) => down.filter((outage) => outage.arm === arm);
  /** @param {string} arm */
  const seen = (arm) => JSON.stringify(of(arm).map(({ lost, name, lasting }) => [lost, name, lasting]).sort());
  const arms = armNames.filter((arm, i) => i === 0 || (of(arm).length > 0 && seen(arm) !== seen(armNames[0])));
  const hosts = [...new Set(study.losses.map((outage) => outage.lost))];
  if (!down.some((outage) => outage.lasting)) return undefined;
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

function drawCurves() {
  if (!study.random) return undefined;
  const points = study.arms.flatMap((arm) => arm.downtime_percentiles.map((hours, share) => ({ arm: arm.name, hours, share })));
  const longest = Math.max(...points.map((point) => point.hours));
  if (!(longest > 0) || armNames.length > colours.length) return undefined;
  const { name, size } = unitFor(longest);
  const values = points.map((point) => ({ ...point, x: Math.max(point.hours, longest / 10000) / size }));
  const dashes = [[], [7, 3], [2, 2], [7, 3, 2, 3], [12, 3], [1, 3], [4, 1]];
  return draw('curves', 'Total VM downtime per trial',
    'Cumulative distribution. A curve further to the left is better.', {
      height: 190,
      data: [{ name: 'points', values }],
      scales: [
        { name: 'x', type: 'log', domain: { data: 'points', field: 'x' }, range: 'width', nice: true },
        { name: 'y', domain: [0, 100], range: 'height' },
        ordinal('colour', armNames, colours), ordinal('dash', armNames, dashes),
      ],
      axes: [
        axis('x', 'bottom', `downtime at most (${name})`,
          { format: '~g', tickCount: 6, grid: true, gridOpacity: 0.5, labelOverlap: true }),
        axis('y', 'left', '% of the trials', { tickCount: 5 }),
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
  if (!machines.some((outage) => outage.arm === worst.arm)) return undefined;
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
  return draw('worst', hasManyTrials ? `The worst trial: number ${worst.trial} of "${worst.arm}"` : `Outages with "${worst.arm}"`,
    'Hosts without power, and the VMs that were down longest.'
    + ` To replay it: wsfcsim whatif STUDY ${study.seed === 1 ? '' : `--seed ${study.seed} `}--replay ${worst.trial}`, {
      height: (hosts.length + longest.length) * 15,
      data: [{ name: 'rows', values }],
      scales: [
        band('y', [...hosts, ...longest], 15),
        { name: 'x', domain: [0, worst.lasted_hours / size], range: 'width' },
        ordinal('colour', Object.keys(shown), Object.values(shown)),
      ],
      axes: [axis('x', 'bottom', `time in the trial (${name})`, { tickCount: 5, labelOverlap: true, grid: true, gridOpacity: 0.5 }),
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

// --- words and tables ---

// A column in which every arm has 0 is left out, except for the first two.
function fillNumbers() {
  /** @type {Column[]} */
  const columns = hasManyTrials
    ? [['Host crashes per trial', figure, (arm) => arm.crashes], ...moveColumns]
    : [...decidingColumns.slice(0, 2),
        ['VM outages', String, (arm) => arm.counted_outages],
        ['Longest outage', duration, (arm) => arm.longest_counted_outage_hours],
        ['Longest blackout', duration, (arm) => arm.longest_blackout_hours],
        ['Live migrations', String, (arm) => arm.migrations],
        ...decidingColumns.slice(2)];
  const shown = columns.filter(([, , of], i) => (!hasManyTrials && i < 2) || study.arms.some((arm) => of(arm) > 0));
  const estimated = hasManyTrials ? /** @type {Measure[]} */ (Object.keys(measures)) : [];
  fillTable('numbers', [
    ['Arm', ...estimated.map((name) => measures[name][0]), ...shown.map(([title]) => title)],
    ...study.arms.map((arm) => [arm.name, ...estimated.map((name) => estimate(arm.measures[name], measures[name][1])),
      ...shown.map(([, format, of]) => format(of(arm)))]),
  ]);
  byId('counting').hidden = hasManyTrials;
  byId('counting').textContent =
    `Outages and downtime leave out live migration blackouts of up to ${duration(study.short_blackout_hours)}.`;
}

// Fills the page, and returns the functions that draw its charts.
function showStudy() {
  byId('sentence').textContent = study.lead.verdict;
  if (study.arms.every((arm) => arm.unplaced > 0)) byId('sentence').classList.replace('open', 'bad');
  if (study.warnings.length > 0) byId('sentence').classList.replace('open', 'doubtful');
  byId('rest').textContent = study.lead.rest;
  fillNumbers();
  return [drawArms, drawLosses, drawCurves, drawWorst];
}
