// Writes the pictures of the manual into the folder that PICTURES names. tools/lab_pictures runs it.
import { join } from 'node:path';
import { animationsEnd } from './appearance.ts';
import { setting, visit, writePage } from './lab_page.ts';
import { drainScene, failureScene, migrate, pick } from './scenes.ts';

void visit(writePage('labs.html'), {}, async (lab) => {
  for (const [name, scene, colorScheme] of [
    ['lab-drain', drainScene, 'light'],
    ['lab-failover', failureScene, 'dark'],
  ] as const) {
    await lab.page.emulateMedia({ colorScheme });
    await scene(lab);
    await animationsEnd(lab.page);
    await lab.page.screenshot({ path: join(setting('PICTURES'), `${name}.png`) });
  }
  await lab.page.emulateMedia({ colorScheme: 'light' });
  await lab.page.keyboard.press('Tab'); // closes the menu of the last scene
  await lab.open(/Watch a live migration/);
  await pick(lab, 'Load', 'Almost as fast');
  await migrate(lab);
  await animationsEnd(lab.page);
  await lab.panel('Live migration').screenshot({ path: join(setting('PICTURES'), 'migration-panel.png') });
});
