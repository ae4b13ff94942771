// How the sandbox "Watch a live migration" begins.
import type { Clock, Source } from '../connection.ts';

export function isAboutMigration(source: Source | undefined): boolean {
  return source?.kind === 'scenario' && source.name === 'watch-a-migration';
}

/** A blackout lasts less than a second, so a faster clock would hide it. */
export const FIRST_CLOCK: Clock = { mode: 'auto', speed: 1 };

/**
 * Half of the network's rate, which needs several passes. The line is not in the sandbox's file,
 * because saved work continues only while that file is unchanged.
 */
export const FIRST_LINE = 'guest SQL01 dirty-rate=560MiB/s';
