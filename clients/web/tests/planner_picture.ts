// Writes the picture of docs/planning/planner.md into the folder that PICTURES names. tools/lab_pictures runs it.
import { join } from 'node:path';
import { setting, visit } from './lab_page.ts';
import { PlannerPage, writePlanner } from './planner_page.ts';

void visit(writePlanner(), { viewport: { width: 1280, height: 1040 } }, async ({ page }) => {
  const planner = new PlannerPage(page);
  await planner.click('Show a sample');
  await planner.finished();
  await page.mouse.move(0, 0);
  await page.screenshot({ path: join(setting('PICTURES'), 'planner.png') });
});
