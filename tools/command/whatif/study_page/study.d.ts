// The part of sim/planning/whatif/summary.c's output that the page reads.  Times are in hours.

/** The names of the embedded Vega files, or null without Vega.  Written by tools/build/study_page.cmake. */
declare const vegaModules: string[] | null;

type Measure = 'outages' | 'downtime' | 'longest' | 'unplaced';

/** The confidence interval is null if there were too few trials. */
type Estimate = { value: number } & ({ low: number; high: number } | { low: null; high: null });

interface Arm {
  name: string;
  label: string;
  completed_trials: number;
  crashes: number;
  outages: number;
  migrations: number;
  migrations_failed: number;
  // Only in a random study:
  measures: Record<Measure, Estimate>;
  downtime_percentiles: number[];
  // Only in other studies:
  longest_hours: number;
  lasted_hours: number;
  unplaced: number;
  longest_blackout_hours: number;
  /** These three leave out short blackouts. */
  counted_outages: number;
  counted_downtime_hours: number;
  longest_counted_outage_hours: number;
  /** Lines with the warnings of one trial, and their causes. */
  story?: string[];
  /** Of those that succeeded, or 0. */
  longest_migration_hours: number;
  longest_drain_hours: number;
  migration_reasons?: string[];
}

interface Outage {
  arm: string;
  name: string;
  kind: 'machine' | 'host';
  cause: string;
  since: number;
  until: number;
  /** It had not ended when the trial did. */
  lasting?: boolean;
  /** It is a blackout that counts as downtime. */
  is_long?: boolean;
}

interface Study {
  wsfcsim: string;
  study: string;
  question: string;
  /** The names of the files. */
  input: string;
  /** A blackout of up to this length does not count in the table of one trial. */
  short_blackout_hours: number;
  seed: number;
  trials: number;
  random: boolean;
  outages_above_hours: number;
  answer: string[];
  /** The verdict in one sentence, the measure that it is about, and the rest of the conclusion. */
  lead: { verdict: string; measure: Measure; rest: string };
  warnings: string[];
  notes: string[];
  assumptions: { what: string; value: string; source: string }[];
  arms: Arm[];
  worst_trial: { arm: string; trial: number; downtime: number; lasted_hours: number };
  failed_trials: { arm: string; trial: number; reason: string; lost_host?: string }[];
  outages: Outage[];
  /** The outages after a crash of the host `lost`. */
  losses: (Outage & { lost: string })[];
}
