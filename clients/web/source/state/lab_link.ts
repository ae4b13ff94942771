// The address of the page names the open lab, as in labs.html#lab=drain-before-a-reboot.
import type { Source } from '../connection.ts';
import { succeeds } from './storage.ts';

export function linkedName(): string | undefined {
  return new URLSearchParams(location.hash.slice(1)).get('lab') ?? undefined;
}

/** `name` may also be the number of a lab in the course, or the name that it had in an earlier release. */
export function linkedSource(name: string, sources: Source[]): Source | undefined {
  const current = sources.filter((source) => !source.earlier);
  const named =
    sources.find((source) => source.name === name) ??
    sources.find((source) => source.name.toLowerCase() === name.toLowerCase());
  if (named?.earlier) return current.find((source) => source.digest === named.digest) ?? named;
  const labs = current.filter((source) => source.kind === 'lab');
  return named ?? (/^\d+$/.test(name) ? labs[Number(name) - 1] : undefined);
}

/** The name of an earlier version would lead to the current one, so it gets no link. */
export function showLink(source: Source): void {
  const link = source.kind === 'lab' && !source.earlier ? `#lab=${encodeURIComponent(source.name)}` : '';
  succeeds(() => history.replaceState(history.state, '', location.href.replace(/#.*/, '') + link));
}
