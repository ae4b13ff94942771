// The page's symbols. Each tone has a shape of its own, so that colour is never the only signal.
import type { JSX } from 'preact';
import type { Status } from '../snapshot.ts';

const CIRCLE = 'M8 1.75a6.25 6.25 0 1 0 0 12.5 6.25 6.25 0 0 0 0-12.5Z';

const paths = {
  good: `${CIRCLE}M5.2 8.2l2 2 3.6-4`,
  busy: 'M13.5 8a5.5 5.5 0 1 1-1.8-4.1M13.5 1.8v3h-3',
  paused: `${CIRCLE}M6.4 5.5v5M9.6 5.5v5`,
  off: 'M3 3h10v10H3Z',
  warning: 'M8 2l6.4 11.5H1.6ZM8 6.5v3.2M8 11.6v.1',
  bad: `${CIRCLE}M5.7 5.7l4.6 4.6M10.3 5.7l-4.6 4.6`,
  information: `${CIRCLE}M8 7.4V11M8 5v.1`,
  open: CIRCLE,
  shield: 'M8 1.8l5.2 1.8v4.2c0 3-2.2 5.2-5.2 6.4-3-1.2-5.2-3.4-5.2-6.4V3.6ZM5.8 8l1.6 1.6 2.9-3.2',
  cluster: 'M5.5 1.8h5v4h-5ZM1.5 10.2h5v4h-5ZM9.5 10.2h5v4h-5ZM8 5.8V8M4 10.2V8h8v2.2',
  node: 'M2 2.5h12V7H2ZM2 9h12v4.5H2ZM4.5 4.75h.1M4.5 11.25h.1M9 4.75h2.5M9 11.25h2.5',
  vm: 'M2 2.8h12v8H2ZM5.5 13.5h5M8 10.8v2.7',
  role: 'M8 1.8l5.5 3v6.4l-5.5 3-5.5-3V4.8ZM2.5 4.8L8 7.8l5.5-3M8 7.8v6.4',
  network: 'M1.5 8h13M4 8V5.5M12 8V5.5M8 8v2.5M2.5 2.5h3v3h-3ZM10.5 2.5h3v3h-3ZM6.5 10.5h3v3h-3Z',
  volume: 'M3 4c0-2.7 10-2.7 10 0v8c0 2.7-10 2.7-10 0ZM3 4c0 2.7 10 2.7 10 0',
  pool: 'M2 3.5c0-2.3 12-2.3 12 0v9c0 2.3-12 2.3-12 0ZM2 3.5c0 2.3 12 2.3 12 0M2 8c0 2.3 12 2.3 12 0',
  play: 'M4.5 2.8v10.4L13 8Z',
  pause: 'M5 3v10M11 3v10',
  step: 'M3.5 3.2v9.6L10 8ZM12.5 3v10',
  auto: 'M9 1.5L3.5 9h4L7 14.5 12.5 7h-4Z',
  undo: 'M5.5 2.5L2.5 5.5l3 3M2.5 5.5H10a3.75 3.75 0 0 1 0 7.5H6',
  download: 'M8 2v8.5M4.5 7L8 10.5 11.5 7M2.5 13.5h11',
  course: 'M8 4C6.5 2.7 4 2.5 1.8 3v9.5C4 12 6.5 12.2 8 13.5c1.5-1.3 4-1.5 6.2-1V3C12 2.5 9.5 2.7 8 4v9.5',
  person: 'M8 2a2.75 2.75 0 1 0 0 5.5A2.75 2.75 0 0 0 8 2ZM2.5 14c0-5.5 11-5.5 11 0',
  theme: `${CIRCLE}M8 1.75v12.5M8 5h4.5M8 8h6M8 11h4.5`,
  help: `${CIRCLE}M6.2 6.4a1.8 1.8 0 1 1 2.7 1.6C8.3 8.3 8 8.7 8 9.3M8 11.5v.1`,
  hint: 'M6 12h4M6.5 14.2h3M5.8 10C2.5 7 4.3 1.8 8 1.8S13.5 7 10.2 10Z',
  fault: 'M6.5 1.8h5L9.5 6h3L6 14.2l1.2-5.7h-3Z',
  edit: 'M2.5 13.5l.7-3L11 2.7 13.3 5l-7.8 7.8Z',
  enlarge: 'M9.5 3H13v3.5M13 3L9 7M6.5 13H3V9.5M3 13l4-4',
  shrink: 'M13 7H9V3M9 7l4.5-4.5M3 9h4v4M7 9l-4.5 4.5',
  close: 'M3.5 3.5l9 9M12.5 3.5l-9 9',
  down: 'M4 6l4 4 4-4',
  right: 'M6 4l4 4-4 4',
  arrow: 'M2.5 8h11M9.5 4l4 4-4 4',
};

export type IconName = keyof typeof paths;

/** Without a label it is decoration. */
export function Icon({ name, label }: { name: IconName; label?: string }): JSX.Element {
  const meaning =
    label === undefined ? { 'aria-hidden': true } : { role: 'img' as const, 'aria-label': label };
  return (
    <svg class={`icon icon-${name}`} viewBox="0 0 16 16" {...meaning}>
      <path d={paths[name]} />
    </svg>
  );
}

export function StatusText({ status }: { status: Status }): JSX.Element {
  return (
    <span class={`status tone-${status.tone}`}>
      <Icon name={status.tone} />
      <span>{status.text}</span>
    </span>
  );
}
