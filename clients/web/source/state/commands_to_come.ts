// Whether more commands are to follow the one that waits. A submission lets a single command end by itself,
// but it cannot have the rest of a pipeline, of pasted lines or of a dialog.

const sources = new Set<() => boolean>();

/** While `work` is under way, `hasMore` says whether it has commands that have not begun. */
export async function withCommandsToCome<Result>(
  hasMore: () => boolean,
  work: () => Promise<Result>,
): Promise<Result> {
  sources.add(hasMore);
  try {
    return await work();
  } finally {
    sources.delete(hasMore);
  }
}

export function commandsAreToCome(): boolean {
  return [...sources].some((hasMore) => hasMore());
}
