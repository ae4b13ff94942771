// What the page itself must know of saved work. sim/browser/page_work.h has the format.

/** The digest of the lab or scenario. */
export function digestOf(work: string): string | undefined {
  return /\n(\w+) /.exec(work)?.[1];
}

/** Whether the work has a hint or a solution that a submission would state. */
export function hasHelp(work: string): boolean {
  const [hints = '0', solution = '0'] = work.split('\n', 2)[1]?.split(' ').slice(8, 10) ?? [];
  return hints !== '0' || solution !== '0';
}

/** Its lines in the scenario language. */
export function linesOf(work: string): string[] {
  const line = /^wsfcsim work [12] /.test(work) ? /^[>+](.*)$/gm : /^[>+]\w+ (.*)$/gm;
  return [...work.matchAll(line)].map(([, text = '']) => text);
}

/** The same as a trainee would type them. */
export function typedLinesOf(work: string): string[] {
  return linesOf(work).map((line) => line.replace(/^interrupt after \S+ | -AsInPowerShell$/g, ''));
}

/** A text that stays the same while only time passes. */
export function commandsOf(work: string): string {
  return typedLinesOf(work)
    .filter((line) => !line.startsWith('advance '))
    .join('\n');
}
