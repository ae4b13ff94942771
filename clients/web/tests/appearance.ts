// Checks of what the page looks like. Assertions on text would pass with a broken layout.
import axe from 'axe-core';
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';

export async function assertAccessible(page: Page): Promise<void> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>(
    `axe.run({ preload: false, rules: { 'target-size': { enabled: true } } })`,
  );
  assert.deepEqual(
    violations.flatMap(({ id, nodes }) =>
      nodes.map((node) => `${id}: ${node.html}: ${node.failureSummary ?? ''}`),
    ),
    [],
  );
}

/** Runs in the page. Text that ends in "…" is allowed if its tooltip has all of it. */
function layoutFaults(): string[] {
  const faults: string[] = [];
  const top = document.querySelector('dialog[open]') ?? document.body;
  const shown: { node: Node; text: string; box: DOMRect; layer: Element | null }[] = [];
  const walker = document.createTreeWalker(top, NodeFilter.SHOW_TEXT);
  for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
    const parent = text.parentElement;
    const words = text.textContent?.trim() ?? '';
    if (words === '' || parent === null || parent.closest('.unseen, script, noscript, option') !== null)
      continue;
    const range = document.createRange();
    range.selectNodeContents(text);
    for (const line of range.getClientRects()) {
      const { left } = line;
      let [right, visible] = [line.right, line.width > 0];
      for (let frame: Element | null = parent; visible && frame !== null; frame = frame.parentElement) {
        const { overflowY, textOverflow } = getComputedStyle(frame);
        const box = frame.getBoundingClientRect();
        const bounds = overflowY !== 'visible' || frame.matches('button, .node, .tile, .toolbar');
        if (!bounds) continue;
        if (textOverflow === 'ellipsis' && frame.closest('[title]') !== null)
          right = Math.min(right, box.right);
        if (frame.matches('.log') && parent.matches('.table')) right = Math.min(right, box.right); // it scrolls
        if (left < box.left - 1 || right > box.right + 1) faults.push(`cut at the side: ${words}`);
        if (line.top >= box.top - 2 && line.bottom <= box.bottom + 2) continue;
        if (overflowY !== 'auto') faults.push(`cut above or below: ${words}`);
        visible = false; // scrolled away
      }
      // Rows scroll under the heads of tables, and menus lie over the page.
      const layer = parent.closest('.menu, thead, .axis');
      if (visible)
        shown.push({
          node: text,
          text: words,
          box: new DOMRect(left, line.top, right - left, line.height),
          layer,
        });
    }
  }
  for (const [at, one] of shown.entries())
    for (const other of shown.slice(at + 1)) {
      const across = Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left);
      const down = Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top);
      if (one.node !== other.node && one.layer === other.layer && across > 1 && down > 4)
        faults.push(`overlap: ${one.text} / ${other.text}`);
    }
  const { scrollWidth, scrollHeight } = document.documentElement;
  if (scrollWidth > innerWidth || (innerWidth > 1000 && scrollHeight > innerHeight))
    faults.push('the page scrolls');
  return faults;
}

export async function animationsEnd(page: Page): Promise<void> {
  await page.evaluate(() =>
    Promise.allSettled(document.getAnimations().map((animation) => animation.finished)).then(() => 0),
  );
}

export async function assertTidy(page: Page): Promise<void> {
  // After a resize, the page measures itself in one frame and is drawn again in the next.
  for (let frame = 0; frame < 3; frame++) await page.evaluate(() => new Promise(requestAnimationFrame));
  await animationsEnd(page);
  assert.deepEqual(await page.evaluate(layoutFaults), []);
}
