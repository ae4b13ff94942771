// Lets the tile of a role glide from its former node to its new one.
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Workload } from '../snapshot.ts';
import { keyOf } from '../state/picture.ts';

/** More would be a blur, and measuring them would slow the frame. */
const GLIDES_PER_FRAME = 40;

function tileOf(key: string): Element | null {
  return document.querySelector(`[data-key="${CSS.escape(key)}"]`);
}

/** Tiles glide only within one `generation`, not when the cluster is replaced. */
export function useGliding(workloads: Workload[], generation: number): void {
  const before = useRef({ generation, nodes: new Map<string, string | undefined>() });
  const starts = new Map<string, DOMRect>();
  const nodes = new Map(workloads.map((workload) => [keyOf(workload), workload.node]));
  if (before.current.generation === generation && !matchMedia('(prefers-reduced-motion: reduce)').matches)
    for (const [key, node] of nodes) {
      if (before.current.nodes.get(key) === node || starts.size === GLIDES_PER_FRAME) continue;
      const tile = before.current.nodes.has(key) ? tileOf(key) : null; // the document is still the old one
      if (tile !== null) starts.set(key, tile.getBoundingClientRect());
    }
  before.current = { generation, nodes };

  useLayoutEffect(() => {
    const glides = [...starts].map(([key, start]) => ({
      start,
      tile: tileOf(key),
      end: tileOf(key)?.getBoundingClientRect(),
    }));
    for (const { start, tile, end = start } of glides)
      tile?.animate(
        { translate: [`${start.x - end.x}px ${start.y - end.y}px`, '0 0'], zIndex: [1, 1] },
        { duration: 450, easing: 'ease-in-out' },
      );
  });
}
