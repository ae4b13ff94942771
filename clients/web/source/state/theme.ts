// Light or dark: as the system says, until the user chooses.
import { effect, signal } from '@preact/signals';
import { keep, recallText } from './storage.ts';

const system = matchMedia('(prefers-color-scheme: dark)');
const chosen = (): string | undefined => recallText('theme');

export const isDark = signal(chosen() === undefined ? system.matches : chosen() === 'dark');

export function followTheme(): void {
  system.addEventListener('change', () => {
    if (chosen() === undefined) isDark.value = system.matches;
  });
  effect(() => {
    document.documentElement.dataset.theme = isDark.value ? 'dark' : 'light';
  });
}

export function switchTheme(): void {
  isDark.value = !isDark.value;
  keep('theme', isDark.value ? 'dark' : 'light');
}
