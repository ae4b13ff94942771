// Where the page shows the migration panel.
import { computed, effect, untracked } from '@preact/signals';
import { isAboutMigration } from './migration_sandbox.ts';
import { migrationPanel } from './panels.ts';
import { frame, select, selection } from './picture.ts';
import { currentLab, loading, opened } from './session.ts';

/** The sandbox that is about the panel. It shows the panel before the first migration. */
export const isMigrationSandbox = computed(() => isAboutMigration(opened.value));

const isInOtherLab = computed(() => {
  const lab = frame.value?.lab;
  return lab !== undefined && !/migration/i.test(`${lab.name} ${currentLab.value?.module ?? ''}`);
});

effect(() => {
  const migration = frame.value?.inspection?.migration;
  const isDrawn = migration !== undefined && (migration.attempt !== undefined || isMigrationSandbox.value);
  migrationPanel.value = !isDrawn ? 'absent' : isInOtherLab.value ? 'unwanted' : 'wanted';
});

effect(() => {
  if (!isMigrationSandbox.value || loading.value) return;
  untracked(() => {
    if (selection.value === undefined) select(frame.value?.workloads.find(({ name }) => name === 'SQL01'));
  });
});
