// Numbers as the page prints them.
import type { Microseconds } from './snapshot.ts';

export const SECOND = 1_000_000;

function twoDigits(value: number): string {
  return String(Math.floor(value)).padStart(2, '0');
}

/** "01:04:20", or "2.01:04:20" after a day, as PowerShell prints a TimeSpan. */
export function clockText(time: Microseconds, decimals = 0): string {
  const seconds = Math.floor(time / SECOND);
  const days = Math.floor(seconds / 86400);
  const fraction = String(time % SECOND).padStart(6, '0');
  return (
    (days > 0 ? `${days}.` : '') +
    [(seconds / 3600) % 24, (seconds / 60) % 60, seconds % 60].map(twoDigits).join(':') +
    (decimals > 0 ? `.${fraction.slice(0, decimals)}` : '')
  );
}

function rounded(value: number): string {
  return String(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));
}

export function durationText(duration: Microseconds): string {
  if (duration < SECOND) return `${rounded(duration / 1000)} ms`;
  if (duration < 120 * SECOND) return `${rounded(duration / SECOND)} s`;
  if (duration < 7200 * SECOND) return `${rounded(duration / 60 / SECOND)} min`;
  return `${rounded(duration / 3600 / SECOND)} h`;
}

export function memoryText(bytes: number): string {
  return bytes > 0 && bytes < 2 ** 30 ? `${rounded(bytes / 2 ** 20)} MiB` : `${rounded(bytes / 2 ** 30)} GiB`;
}

export function capacityText(bytes: number): string {
  return bytes < 2 ** 40 ? memoryText(bytes) : `${rounded(bytes / 2 ** 40)} TiB`;
}

export function bandwidthText(bitsPerSecond: number): string {
  return bitsPerSecond < 1e9
    ? `${rounded(bitsPerSecond / 1e6)} Mbps`
    : `${rounded(bitsPerSecond / 1e9)} Gbps`;
}

export function countText(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
}

export function errorText(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
